/**
 * Tests the advice of {@code explain quorum} by following it. {@link Damage} draws the faults, a
 * {@link Student} types what is printed, and {@link AdviceTrial} judges the result by real
 * commands. Nothing here reads the values from which the advice is made.
 */
package dev.swarmsim.advice;
