package dev.swarmsim.simulator.run;

/**
 * Reseeding of all random streams, including those already in use, at a given time in a run.
 *
 * @param atNanos virtual time in nanoseconds
 * @param salt selects another random sequence for the same seed; 0 keeps the original one
 */
public record Reroll(long atNanos, long salt) {}
