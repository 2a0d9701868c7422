package dev.swarmsim.simulator.engine;

/**
 * One line of a container's log.
 *
 * @param timeNanos the virtual time
 * @param text without the line terminator
 * @param error whether it was written to standard error
 */
public record LogLine(long timeNanos, String text, boolean error) {}
