package dev.swarmsim.cli.command;

import dev.swarmsim.cli.text.InertText;
import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.simulator.scenario.Capability;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.ParentCommand;

/**
 * Base class of all {@code swarmsim} commands.
 *
 * <p>A command is one subclass and one row in {@code CommandTable}. The subclass declares its
 * options as picocli fields, and its help in picocli's annotation: {@code header} is the one-line
 * summary, {@code description} has the details and {@code footer} the examples, each with two
 * spaces before its comment. {@link #call} returns an {@link ExitCode}, or throws {@link
 * UserErrorException} for a user error. {@code ValidateCommand} is a short example.
 */
public abstract class CliCommand implements Callable<Integer> {
  @ParentCommand private RootCommand root = new RootCommand();

  private PrintWriter out;
  private PrintWriter err;

  private Paint usedPaint = Paint.PLAIN;

  /** Adjusts parser settings that annotations cannot express; does nothing by default. */
  public void configure(CommandLine parser) {}

  /** Returns what an orchestrator must have for this command; empty if every one will do. */
  public Optional<Capability> needs() {
    return Optional.empty();
  }

  /** Sets the standard streams; called before {@link #call}. */
  public final void printTo(PrintWriter out, PrintWriter err) {
    this.out = out;
    this.err = err;
  }

  /** Prints a line to standard output, as {@link InertText}. */
  public final void print(String line) {
    out.println(InertText.of(line, usedPaint));
  }

  /**
   * Prints text that a file or another program must get exactly; it is only escaped for display.
   */
  public final void printData(String text, CliContext context) {
    printText(context.outputIsDisplayed() ? InertText.of(text) : text);
  }

  /** Prints a command for a build server. The caller must have escaped its arguments. */
  public final void printAnnotation(String line, boolean toError) {
    (toError ? err : out).println(line);
  }

  /** Prints text to standard output without escaping it or adding a line break. */
  public final void printText(String text) {
    out.print(text);
    out.flush();
  }

  /** Prints progress or a problem to standard error, as {@link InertText}. */
  public final void printError(String line) {
    err.println(InertText.of(line, usedPaint));
  }

  public final Paint paint(CliContext context) {
    usedPaint = context.colours(root.colour()) ? Paint.COLOURED : Paint.PLAIN;
    return usedPaint;
  }
}
