/**
 * Runs a scenario and decides its verdict.
 *
 * <p>Start at {@link dev.swarmsim.simulator.run.ScenarioRunner}: it takes a scenario and {@link
 * dev.swarmsim.simulator.run.RunOptions}, and returns a {@link
 * dev.swarmsim.simulator.run.RunResult}. It builds on {@link
 * dev.swarmsim.simulator.run.WorldStage}, which tests, lessons and the server also drive directly.
 * An {@link dev.swarmsim.simulator.run.Observer} receives the events of either.
 *
 * <p>{@link dev.swarmsim.simulator.verdict.RunLoop} is the part that does not know Swarm: {@code
 * StepRunner} schedules faults and commands, {@code ExpectationWatch} evaluates conditions, and
 * {@code Ledger} collects the results. {@code SwarmQueries}, {@code HistoryWatch} and {@code
 * LivenessWatch} add the steps and expectations that only a swarm has.
 *
 * <p>This package neither prints nor stores results, and uses no threads or real time. The
 * invariants are in {@code simulator.check}.
 *
 * <p>Supported API: {@code CheckResult}, {@code ClusterStage}, {@code DockerEnd}, {@code Failure},
 * {@code FaultBegan}, {@code FaultEnded}, {@code NodeView}, {@code Observer}, {@code RunLogLine},
 * {@code RunOptions}, {@code RunOptionsBuilder}, {@code RunResult}, {@code ScenarioRunner}, {@code
 * Stage}, {@code WorldChange}, {@code WorldStage}. The other types are internal.
 */
package dev.swarmsim.simulator.run;
