package dev.swarmsim.cli;

import dev.swarmsim.cli.text.Paint;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/**
 * Base class of all {@code swarmsim} commands.
 *
 * <p>A command is one subclass and one row in {@link CommandTable}. The subclass declares its
 * options as picocli fields, and its help in picocli's annotation: {@code header} is the one-line
 * summary, {@code description} has the details and {@code footer} the examples. {@link #call}
 * returns an {@link ExitCode}, or throws {@link UserErrorException} for a user error. {@link
 * ValidateCommand} is a short example.
 */
abstract class CliCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @ParentCommand private RootCommand root;

  /** Adjusts parser settings that annotations cannot express; does nothing by default. */
  void configure(CommandLine parser) {}

  /** Prints a line to standard output. */
  final void print(String line) {
    spec.commandLine().getOut().println(line);
  }

  /** Prints text to standard output without adding a line break. */
  final void printText(String text) {
    spec.commandLine().getOut().print(text);
    spec.commandLine().getOut().flush();
  }

  /** Prints progress or a problem to standard error. */
  final void printError(String line) {
    spec.commandLine().getErr().println(line);
  }

  final Paint paint(CliContext context) {
    return context.colours(root.colour()) ? Paint.COLOURED : Paint.PLAIN;
  }
}
