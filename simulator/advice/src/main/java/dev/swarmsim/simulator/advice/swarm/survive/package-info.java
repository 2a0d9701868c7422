/**
 * The command {@code survive} for a swarm. Start at {@code SwarmLosses}; {@code LossModel} computes
 * a failure with the scheduler alone.
 */
package dev.swarmsim.simulator.advice.swarm.survive;
