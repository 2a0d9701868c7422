/**
 * The Raft groups that the machines really have, whatever their members believe. {@link
 * dev.swarmsim.simulator.cluster.quorum.RaftGroupTable} decides which of them commit, and which one
 * is shown. {@code QuorumTracker}, one package up, keeps it up to date.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.simulator.cluster.quorum;
