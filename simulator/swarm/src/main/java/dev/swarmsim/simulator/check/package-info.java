/**
 * Invariants that are checked throughout a run: durability and the scheduler's rules, and from
 * {@code simulator.machine.check} Raft safety and the quorum formula.
 *
 * <p>Start at {@link Checks}, which lists them. To add a check, write one class and add one row
 * there. {@code swarmsim list checks}, {@code always:} in scenarios, spelling suggestions and
 * metrics follow from the row. Extend {@link StoreCheck} to check committed transactions (example:
 * {@link TasksHaveServices}), or implement {@link StepCheck} to check Raft steps (example: {@link
 * HistoryLimit}). Checks outside this project implement {@link CustomCheck}.
 *
 * <p>Checks only observe, so enabling one does not change what the swarm does. They see a Raft step
 * of the {@link StepKind}s that they read before its effects are executed, and each committed
 * transaction once.
 *
 * <p>A scenario's own conditions and the linearizability of client histories are evaluated by the
 * runner, not here.
 */
package dev.swarmsim.simulator.check;
