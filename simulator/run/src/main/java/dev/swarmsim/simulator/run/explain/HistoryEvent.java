package dev.swarmsim.simulator.run.explain;

/**
 * An event in the history of a task or service, with its reason.
 *
 * @param timeNanos when it was committed, in virtual nanoseconds
 * @param what what happened, e.g. {@code assigned to w2}
 * @param why the reason, as a clause; empty if none is needed
 */
public record HistoryEvent(long timeNanos, String what, String why) {}
