/**
 * Planned work on a swarm. {@code SwarmUpkeep} has the steps of {@code safe} and {@code reboots}.
 * {@code Rebalancing} spreads tasks again, with {@code SpreadModel} choosing the services. Both run
 * their steps in a {@code Procedure}.
 */
package dev.swarmsim.simulator.advice.swarm.maintenance;
