/**
 * The {@code swarmsim} command line. Each command parses its options, calls the simulator or the
 * server, prints the result and returns an {@link dev.swarmsim.cli.command.ExitCode}. There is no
 * simulation logic here.
 *
 * <p>Start at {@link dev.swarmsim.cli.CommandTable}, which lists the commands; {@link
 * dev.swarmsim.cli.command.CliCommand} explains how to add one. Commands run scenarios through
 * {@link dev.swarmsim.cli.command.Simulator}, and reach the terminal, environment and Ctrl-C
 * through {@link dev.swarmsim.cli.command.CliContext}, so tests can replace both. Results go to
 * standard output; progress and problems go to standard error.
 */
package dev.swarmsim.cli;
