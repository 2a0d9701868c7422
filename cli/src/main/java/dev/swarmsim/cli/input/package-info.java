/**
 * Finds and reads the scenarios and lessons that a command line names, as files or by their
 * built-in names. Start at {@code ScenarioLoader}.
 */
package dev.swarmsim.cli.input;
