package dev.swarmsim.simulator.record;

/**
 * An annotation between two events of a trace. It is not part of the trace hash.
 *
 * @param after number of the preceding event
 * @param timeNanos when, in virtual nanoseconds
 * @param text a line
 */
public record Remark(long after, long timeNanos, String text) {}
