/**
 * The rules of {@code check} for a swarm, and their docker commands. Start at {@link SwarmRule}.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.simulator.swarm.audit;
