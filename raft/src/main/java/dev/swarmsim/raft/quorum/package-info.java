/**
 * Quorum arithmetic: quorum sizes ({@link dev.swarmsim.raft.quorum.QuorumRule}), commit indexes and
 * election results ({@link dev.swarmsim.raft.quorum.Quorums}). It works on numbers only and does
 * not track members.
 */
package dev.swarmsim.raft.quorum;
