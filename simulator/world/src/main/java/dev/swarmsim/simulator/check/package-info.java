/**
 * Invariants that are checked throughout a run: Raft safety, the quorum formula, durability and the
 * scheduler's rules.
 *
 * <p>Start at {@link Checks#ALL}, which lists them. To add a check, write one class and add one row
 * there. {@code swarmsim list checks}, {@code always:} in scenarios, spelling suggestions and
 * metrics follow from the row. Extend {@link StoreCheck} to check committed transactions (example:
 * {@link TasksHaveServices}), or implement {@link StepCheck} to check Raft steps (example: {@link
 * OneLeaderPerTerm}). Checks outside this project implement {@link CustomCheck}.
 *
 * <p>Checks only observe, so enabling one does not change what the swarm does. They see a Raft step
 * of the {@link StepKind}s that they read before its effects are executed, and each committed
 * transaction once. {@link SharedHistory} keeps logs as chained {@link Fingerprints}, so a
 * comparison costs a few numbers per entry.
 *
 * <p>A scenario's own conditions and the linearizability of client histories are evaluated by the
 * runner, not here.
 */
package dev.swarmsim.simulator.check;
