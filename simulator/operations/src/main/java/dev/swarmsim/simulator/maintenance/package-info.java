/**
 * Planned work on a swarm, tried in a rehearsal first.
 *
 * <p>{@code NodeSafety} judges one operation on a node, {@code RebootOrder} reboots all nodes in
 * turn, and {@code Rebalancing} spreads tasks again, with {@code SpreadModel} choosing the
 * services. Each records its steps in a {@code Procedure}, whose {@code Assessment} has the
 * commands and their cost. Internal: not a supported API.
 */
package dev.swarmsim.simulator.maintenance;
