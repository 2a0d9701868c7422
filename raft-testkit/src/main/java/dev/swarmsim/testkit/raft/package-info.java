/**
 * Tests of a Raft state machine under faults.
 *
 * <p>Start at {@link dev.swarmsim.testkit.raft.SimulatedGroup}. For each seed it draws a {@code
 * GroupPlan} of calls and faults, and plays it on a {@link dev.swarmsim.testkit.raft.RunningGroup}:
 * the library's own server and client, which {@code GroupSoftware} runs on simulated machines.
 * {@code AppliedCommands} and {@code CallHistory} record and check what members and clients saw,
 * and {@code ReplayChecks} applies the same commands to single state machines. {@code PlanShrinker}
 * reduces a plan that fails. {@code GroupOperator} changes members and leaders, and {@code
 * RetainedBytes}, {@code SessionLog} and {@code CatchUpCheck} check memory, sessions and transfers.
 * {@code GroupSettings} has the library's settings.
 */
package dev.swarmsim.testkit.raft;
