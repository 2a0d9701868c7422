package dev.swarmsim.simulator.container.shell;

/**
 * A line or chunk of output.
 *
 * @param afterNanos time since the process started
 * @param text the text; a line has no terminator
 * @param error whether it went to standard error
 */
public record Printed(long afterNanos, String text, boolean error) {}
