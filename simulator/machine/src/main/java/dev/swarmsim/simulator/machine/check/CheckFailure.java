package dev.swarmsim.simulator.machine.check;

/**
 * A failure of a check.
 *
 * @param check the name of the check
 * @param timeNanos virtual time of the failure
 * @param text the message for users
 */
public record CheckFailure(String check, long timeNanos, String text) {}
