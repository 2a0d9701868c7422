/**
 * Computes the quorum that the machines really have, whatever their Raft members believe. Start at
 * {@code QuorumTracker}.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.simulator.cluster.quorum;
