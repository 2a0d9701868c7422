/**
 * The operations of simulated clients, and the check of their history for linearizability.
 *
 * <p>Each {@code ClientOperation} succeeds, fails or has an unknown outcome. {@code HistoryChecker}
 * checks, key by key, that some order explains all responses. The search itself is in {@code
 * raft.history}, and the clients belong to an orchestrator.
 */
package dev.swarmsim.simulator.run.history;
