/**
 * The Raft groups that the machines really have, whatever their members believe. {@link
 * dev.swarmsim.simulator.run.quorum.RaftGroupTable} decides which of them commit, and which one is
 * shown. {@code QuorumTracker}, one package up, keeps it up to date.
 */
package dev.swarmsim.simulator.run.quorum;
