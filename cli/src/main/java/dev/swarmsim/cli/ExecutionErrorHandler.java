package dev.swarmsim.cli;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.command.Version;
import dev.swarmsim.cli.text.InertText;
import dev.swarmsim.simulator.run.stage.ClusterFormationException;
import dev.swarmsim.simulator.scenario.MissingCapabilityException;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.ParseResult;

/** Prints a user error as a short message, and an internal error with a stack trace. */
final class ExecutionErrorHandler implements IExecutionExceptionHandler {
  private final String program;

  /**
   * @param program the command that starts swarmsim
   */
  ExecutionErrorHandler(String program) {
    this.program = DockerCommandLine.quote(program);
  }

  @Override
  public int handleExecutionException(Exception failure, CommandLine line, ParseResult parsed) {
    return report(failure, line.getErr(), parsed.expandedArgs());
  }

  /** Reports what a command threw, and returns the exit code. */
  int report(Throwable failure, PrintWriter err, List<String> arguments) {
    if (failure instanceof UserErrorException error) {
      // A suggested command starts with the program as it was called, so that it can be pasted.
      String message = error.getMessage().replace(": swarmsim ", ": " + program + " ");
      err.println(InertText.of("error: " + message));
      return error.exitCode();
    }
    if (failure instanceof ScenarioException invalid) {
      err.println(InertText.of(invalid.getMessage().stripTrailing()));
      return ExitCode.INVALID_SCENARIO;
    }
    if (failure instanceof MissingCapabilityException refusal) {
      return report(new UserErrorException(ExitCode.USAGE, refusal.getMessage()), err, arguments);
    }
    if (failure instanceof ClusterFormationException unformed) {
      err.println("error: " + unformed.getMessage());
      return ExitCode.CHECK_FAILED;
    }
    return internalError(failure, err, arguments);
  }

  /** Reports an internal error or lack of memory, and returns the exit code. */
  private static int internalError(Throwable failure, PrintWriter err, List<String> arguments) {
    if (failure instanceof OutOfMemoryError) {
      err.println("error: out of memory: " + failure.getMessage());
      err.println(
          "  raise the limit with SWARMSIM_JVM=-Xmx8g, or use fewer nodes, containers or jobs");
      return ExitCode.INTERNAL_ERROR;
    }
    var trace = new StringWriter();
    failure.printStackTrace(new PrintWriter(trace));
    trace.toString().lines().map(InertText::of).forEach(err::println);
    err.println("");
    err.println("error: internal error in swarmsim");
    err.println("please report it with the stack trace above and these details:");
    err.println(
        arguments.stream()
            .map(DockerCommandLine::quote)
            .map(InertText::of)
            .collect(Collectors.joining(" ", "  command: swarmsim ", "")));
    for (String about : new Version().getVersion()) {
      err.println("  " + about);
    }
    return ExitCode.INTERNAL_ERROR;
  }
}
