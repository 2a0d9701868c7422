/**
 * Computes the quorum that the machines really have, whatever their Raft members believe. {@code
 * QuorumTracker}, one package up, keeps it up to date.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.simulator.cluster.quorum;
