/**
 * Tries changes on a simulated copy of a swarm. Start at {@code Rehearsal}. {@code Quiescence}
 * decides when a step has had its full effect, and {@code RestartLoops} which tasks never come to
 * rest. {@code SwarmState} is the swarm at one time; {@code ImpactWatch} measures an {@code Impact}
 * per service between two. {@code Shortfalls} explains missing tasks, and {@code Unknowns} words
 * what an import could not know.
 */
package dev.swarmsim.simulator.advice.swarm.rehearsal;
