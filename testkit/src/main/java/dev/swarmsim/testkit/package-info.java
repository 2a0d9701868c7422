/**
 * Library for testing against a simulated Docker Swarm.
 *
 * <p>Start at {@link SimulatedSwarm}, which a test drives with docker commands and scenario steps.
 * All invariants are checked after every event, and a violation throws. {@link SwarmArbitraries}
 * generates clusters, faults and operations for jqwik; {@code @ForAll FaultSchedule} needs no
 * setup. {@link ScenarioTests} runs scenario files as JUnit tests. {@link SwarmCampaign} runs many
 * seeds and shrinks a failure.
 *
 * <p>The simulation uses one thread and no real time, so a seed reproduces a test exactly.
 *
 * <p>Supported API: {@code FaultSchedule}, {@code ScenarioTests}, {@code SimulatedSwarm}, {@code
 * SwarmArbitraries}, {@code SwarmBuilder}, {@code SwarmCampaign}. The other types are internal.
 */
package dev.swarmsim.testkit;
