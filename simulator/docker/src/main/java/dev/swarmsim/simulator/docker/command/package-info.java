/**
 * What every docker command is built on: the base class, its context and its errors.
 *
 * <p>Start at {@code Subcommand}. A command holds its flags, validates them in {@code check} and
 * runs against a {@code CommandContext}. This package knows no individual command.
 */
package dev.swarmsim.simulator.docker.command;
