/**
 * Finds and reads the scenarios and lessons that a command line names, as files or by their
 * built-in names. Start at {@code ScenarioLoader}. Internal: not a supported API.
 */
package dev.swarmsim.cli.input;
