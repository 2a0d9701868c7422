/**
 * Planned work on a swarm. {@code SwarmUpkeep} has the steps of {@code safe} and {@code reboots}.
 * {@code Rebalancing} spreads tasks again, with {@code SpreadModel} choosing the services. Both run
 * their steps in a {@code Procedure}.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.simulator.swarm.maintenance;
