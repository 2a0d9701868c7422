package dev.swarmsim.simulator.run.diagram;

/**
 * A few words for a log entry, such as "scale web=10". They hold names, numbers and images only.
 *
 * @param major whether a person or a failure caused it, and not the routine of the orchestrator
 */
public record EntryName(String text, boolean major) {}
