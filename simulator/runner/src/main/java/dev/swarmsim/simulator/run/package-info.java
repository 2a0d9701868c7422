/**
 * Runs a scenario and decides its verdict.
 *
 * <p>Start at {@link dev.swarmsim.simulator.run.ScenarioRunner}: it takes a scenario and {@link
 * dev.swarmsim.simulator.run.RunOptions}, and returns a {@link
 * dev.swarmsim.simulator.run.RunResult}. It builds on {@link
 * dev.swarmsim.simulator.run.WorldStage}, which tests, lessons and the server also drive directly.
 * An {@link dev.swarmsim.simulator.run.Observer} receives the events of either.
 *
 * <p>{@code InitialSwarm} forms the initial swarm. {@code StepRunner} schedules the steps: faults,
 * docker commands, requests and explanations. {@code ExpectationWatch}, {@code HistoryWatch} and
 * {@code LivenessWatch} evaluate the expectations, and {@code Ledger} collects their results.
 *
 * <p>This package neither prints nor stores results, and uses no threads or real time. The
 * invariants are in {@code simulator.check}.
 */
package dev.swarmsim.simulator.run;
