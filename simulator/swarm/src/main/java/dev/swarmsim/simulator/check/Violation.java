package dev.swarmsim.simulator.check;

/**
 * A violation of a check.
 *
 * @param check the name of the check
 * @param timeNanos virtual time of the violation
 * @param text the message for users
 */
public record Violation(String check, long timeNanos, String text) {}
