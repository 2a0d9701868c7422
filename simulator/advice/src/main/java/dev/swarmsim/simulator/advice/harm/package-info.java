/**
 * The one definition of harm. An orchestrator reports {@code Observation}s of what its cluster
 * provides before, during and after an event. The {@code Judge} turns them into {@code Harm}s, and
 * {@code Threshold} says which of these fail each command.
 */
package dev.swarmsim.simulator.advice.harm;
