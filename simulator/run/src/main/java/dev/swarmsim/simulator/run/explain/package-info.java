/**
 * The output of {@code explain}, as far as it is the same for every orchestrator: elections, and
 * the layout.
 *
 * <p>Start at {@code ElectionRecorder}, which derives from Raft's steps why an election started and
 * why a vote was granted or rejected. An orchestrator adds its own subjects by implementing {@code
 * Reasons}. Reasons are observed, never requested from the cluster, so a run has the same trace
 * with and without them. They also rest on the state of all members together, which no real cluster
 * offers.
 *
 * <p>Scenarios match these texts with {@code shows:}; read {@code FirstWording} before rewording
 * one.
 */
package dev.swarmsim.simulator.run.explain;
