/**
 * Explanations of elections, tasks and services: the source of {@code explain}.
 *
 * <p>Start at {@link dev.swarmsim.simulator.explain.ExplainRecorder}. It observes the same events
 * as the checks: every Raft step and every committed transaction. From them it derives why an
 * election started, why a vote was granted or rejected, why a task was created, placed and stopped,
 * and which task stopped an update. {@link dev.swarmsim.simulator.explain.Explanations} formats the
 * result.
 *
 * <p>An explanation ends with conclusions: the setting that decided, its value, and what to change.
 * {@code PolicyDiagnosis} collects them from one class per policy, such as {@code
 * RestartDiagnosis}.
 *
 * <p>Reasons are observed, never requested from the swarm, so a run has the same trace with and
 * without a recorder. It also sees the state of all managers together, which is impossible in a
 * real swarm.
 *
 * <p>Scenarios match these texts with {@code shows:}; read {@code run.FirstWording} before
 * rewording one. Internal: not a supported API.
 */
package dev.swarmsim.simulator.explain;
