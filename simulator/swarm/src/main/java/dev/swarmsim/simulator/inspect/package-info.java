/**
 * Snapshots of a node's internal state, for debugging: Raft, store, agent, disk, links and
 * containers.
 *
 * <p>Start at {@link NodePage}. {@link PageText} formats it for the terminal and {@link PageTree}
 * for JSON. This package does not read a running world; {@link
 * dev.swarmsim.simulator.world.Inspector} takes the snapshots. Internal: not a supported API.
 */
package dev.swarmsim.simulator.inspect;
