/**
 * The parts of {@code WorldStage}: its commands, and the violations of its checks.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.simulator.cluster.stage;
