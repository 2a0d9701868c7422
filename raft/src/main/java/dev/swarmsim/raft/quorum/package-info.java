/**
 * Quorum arithmetic: quorum sizes ({@link dev.swarmsim.raft.quorum.QuorumRule}), commit indexes and
 * election results ({@link dev.swarmsim.raft.quorum.Quorums}). It works on numbers only and does
 * not track members.
 *
 * <p>Supported API: {@code QuorumRule}. The other types are internal.
 */
package dev.swarmsim.raft.quorum;
