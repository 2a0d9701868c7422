/**
 * Linearizability checker for client histories. It does not depend on Raft.
 *
 * <p>Record {@link dev.swarmsim.raft.history.Operation}s, with {@link
 * dev.swarmsim.raft.history.Recorder} if the clients are threads, and pass them to {@link
 * dev.swarmsim.raft.history.Linearizability#check} with a {@link dev.swarmsim.raft.history.Model}.
 * The {@link dev.swarmsim.raft.history.Verdict} is linearizable, not linearizable (with a diagram
 * of the violation) or undecided.
 *
 * <p>Keys are checked separately: a history is linearizable if and only if the history of each
 * object is (Herlihy and Wing, "Linearizability", theorem 1).
 *
 * <h2>Algorithm</h2>
 *
 * <p>{@code LinearizationSearch} visits the responses in time order. At each response its operation
 * must have taken effect. The search tries which other operations took effect before it, fewest
 * first, and backtracks at dead ends. A {@code SearchState} holds the model's state and the
 * operations linearized so far. It is skipped if it was visited before, or differs from a visited
 * one only by using more operations without a response. Sources: Wing and Gong, "Testing and
 * Verifying Concurrent Objects"; Lowe, "Testing for Linearizability" (just-in-time linearization).
 */
package dev.swarmsim.raft.history;
