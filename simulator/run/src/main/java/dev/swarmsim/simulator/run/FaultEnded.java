package dev.swarmsim.simulator.run;

/**
 * Expiry of the fault that a step injected.
 *
 * @param timeNanos when, in virtual nanoseconds
 * @param id the step's own id, or {@code step 3}
 * @param effect description of its effect; empty if it had none
 */
public record FaultEnded(long timeNanos, String id, String effect) {}
