/**
 * What every command is built from: the base class {@code CliCommand}, the terminal and environment
 * ({@code CliContext}), exit codes, and the {@code Simulator} that tests can replace.
 */
package dev.swarmsim.cli.command;
