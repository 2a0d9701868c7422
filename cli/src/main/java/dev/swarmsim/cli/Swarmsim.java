package dev.swarmsim.cli;

import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine;

/** Parses a command line and executes the matching command from {@link CommandTable}. */
public final class Swarmsim {
  private final Simulator simulator;
  private final CliContext context;

  /**
   * @param simulator runs the scenarios
   * @param context the terminal and environment of the process
   */
  public Swarmsim(Simulator simulator, CliContext context) {
    this.simulator = simulator;
    this.context = context;
  }

  /**
   * Executes a command line.
   *
   * @param out receives results
   * @param err receives progress and problems
   * @return one of {@link ExitCode}
   */
  public int execute(PrintWriter out, PrintWriter err, String... arguments) {
    CommandLine line = commandLine(arguments);
    line.setOut(out);
    line.setErr(err);
    int exitCode;
    try {
      exitCode = line.execute(arguments);
    } catch (Error failure) {
      // picocli handles only exceptions. An uncaught Error would exit with 1, "check failed".
      exitCode = ExecutionErrorHandler.internalError(failure, err, List.of(arguments));
    }
    out.flush();
    err.flush();
    return exitCode;
  }

  private CommandLine commandLine(String... arguments) {
    var line = new CommandLine(new RootCommand());
    for (CommandTable.Row row : CommandTable.neededFor(arguments)) {
      CliCommand command = row.factory().apply(simulator, context);
      var parser = new CommandLine(command);
      command.configure(parser);
      line.addSubcommand(row.name(), parser);
    }
    line.setCaseInsensitiveEnumValuesAllowed(true);
    line.setAbbreviatedOptionsAllowed(false);
    line.setParameterExceptionHandler(new UsageErrorHandler(context.command()));
    line.setExecutionExceptionHandler(new ExecutionErrorHandler());
    HelpLayout.apply(line, context.command());
    return line;
  }
}
