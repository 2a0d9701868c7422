package dev.swarmsim.simulator.scenario;

import dev.swarmsim.simulator.scenario.expression.Condition;

/**
 * The {@code when:} of a step, which fires each time a condition becomes true.
 *
 * @param that the condition; watched from the step's time on
 * @param afterNanos the delay before the step runs, in virtual nanoseconds
 * @param times the maximum number of firings, from 1
 */
public record Trigger(Condition that, long afterNanos, int times) {}
