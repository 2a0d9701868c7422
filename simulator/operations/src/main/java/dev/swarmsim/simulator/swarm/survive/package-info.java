/**
 * The command {@code survive} for a swarm. Start at {@code SwarmLosses}; {@code LossModel} computes
 * a failure with the scheduler alone.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.simulator.swarm.survive;
