/**
 * What a swarm provides, for the judge. Start at {@code SwarmObservations}.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.simulator.swarm.harm;
