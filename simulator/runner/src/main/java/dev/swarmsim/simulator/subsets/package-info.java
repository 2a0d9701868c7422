/**
 * The experiment of the command {@code quorum}: crashes each subset of managers, and attempts a
 * write.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.simulator.subsets;
