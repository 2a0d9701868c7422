/**
 * The one evaluator of conditions over time, for runs, sweeps, lessons and the testkit.
 *
 * <p>{@code ConditionWatch} sees every instant at which a fact of a condition changes. {@code
 * ClaimWatch} judges an expectation from these changes, and {@code FactRanges} keeps its evidence.
 * {@code ConditionSubjects} finds conditions that had nothing to examine. {@code Scorecard} tracks
 * the criteria of a lesson and the goals of an exercise.
 */
package dev.swarmsim.simulator.run.evaluator;
