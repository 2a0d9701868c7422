/**
 * Turns the events of a real outage into a scenario. Start at {@link
 * dev.swarmsim.simulator.advice.outage.OutageScenario}.
 *
 * <p>An orchestrator's {@code EventImport} reads its events into an {@code EventRecord}, and
 * interprets them as an {@code OutageTimeline}: causes, which become steps, and effects, which the
 * simulation must produce by itself. An effect is only what an event says. {@code OutageTrials}
 * runs the result.
 */
package dev.swarmsim.simulator.advice.outage;
