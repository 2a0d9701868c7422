/**
 * The rules of {@code check} for a swarm, and their docker commands. Start at {@link SwarmRule}.
 */
package dev.swarmsim.simulator.advice.swarm.audit;
