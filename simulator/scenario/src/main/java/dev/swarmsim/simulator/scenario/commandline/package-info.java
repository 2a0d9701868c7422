/**
 * Handles the command lines of steps as text. It runs none.
 *
 * <p>Start at {@code DockerCommandLine}, which splits a line into words as a shell does. {@code
 * Passwords} removes passwords from a line for logs and reports.
 */
package dev.swarmsim.simulator.scenario.commandline;
