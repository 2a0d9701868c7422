/**
 * The experiment of the command {@code quorum}: crashes each subset of managers, and attempts a
 * write.
 */
package dev.swarmsim.simulator.runner.subsets;
