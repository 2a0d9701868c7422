/**
 * The supported classes for running a scenario, and for driving a cluster step by step.
 *
 * <p>Start at {@link dev.swarmsim.simulator.run.ScenarioRunner}: it takes a scenario and {@link
 * dev.swarmsim.simulator.run.RunOptions}, and returns a {@link
 * dev.swarmsim.simulator.run.RunResult}. {@link dev.swarmsim.simulator.run.ClusterStage} opens a
 * cluster whose time the caller advances. An {@link dev.swarmsim.simulator.run.Observer} receives
 * the events of either.
 *
 * <p>These are adapters: the work is done in {@code simulator.verdict} and {@code
 * simulator.cluster}. The records of events, such as {@code RunLogLine}, are used there too, so
 * they are in the module {@code cluster}.
 *
 * <p>Supported API: {@code CheckResult}, {@code ClusterStage}, {@code DockerEnd}, {@code Failure},
 * {@code FaultBegan}, {@code FaultEnded}, {@code NodeView}, {@code Observer}, {@code RunLogLine},
 * {@code RunOptions}, {@code RunOptionsBuilder}, {@code RunResult}, {@code ScenarioRunner}, {@code
 * Stage}, {@code WorldChange}, {@code WorldStage}. The other types are internal.
 */
package dev.swarmsim.simulator.run;
