package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.scenario.Action;
import java.util.Optional;

/**
 * Start of a scenario step.
 *
 * @param timeNanos when, in virtual nanoseconds
 * @param id the step's own id, or {@code step 3}
 * @param action the action, with its targets resolved to machines
 * @param forNanos duration after which it expires, in virtual nanoseconds
 */
public record FaultBegan(long timeNanos, String id, Action action, Optional<Long> forNanos) {}
