/**
 * What a caller of the simulator uses: the two ways to drive a cluster, their options, and the
 * events and results.
 *
 * <p>{@link ScenarioRunner} takes a scenario and {@link RunOptions}, and returns a {@link
 * RunResult}. {@link WorldStage} is a cluster whose time the caller advances. An {@link Observer}
 * receives the events of either.
 */
package dev.swarmsim.simulator.run;
