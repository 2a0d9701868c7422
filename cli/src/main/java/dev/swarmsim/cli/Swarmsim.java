package dev.swarmsim.cli;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.RootCommand;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.help.HelpLayout;
import dev.swarmsim.cli.help.UsageErrorHandler;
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
   * @return one of {@code ExitCode}
   */
  public int execute(PrintWriter out, PrintWriter err, String... arguments) {
    int exitCode;
    try {
      exitCode = commandLine(out, err, arguments).execute(arguments);
    } catch (Exception | Error failure) {
      // picocli handles only exceptions. An uncaught Error would exit with 1, "check failed".
      exitCode =
          new ExecutionErrorHandler(context.command()).report(failure, err, List.of(arguments));
    }
    out.flush();
    err.flush();
    return exitCode;
  }

  /** Returns the parser for a command line; without arguments, it has all commands. */
  CommandLine commandLine(PrintWriter out, PrintWriter err, String... arguments) {
    var line = new CommandLine(new RootCommand());
    for (CommandTable.Row row : CommandTable.neededFor(arguments)) {
      CliCommand command = row.factory().apply(simulator, context);
      command.printTo(out, err);
      var parser = new CommandLine(command);
      command.configure(parser);
      line.addSubcommand(row.name(), parser);
      if (List.of(arguments).indexOf(row.name()) == 0) {
        // picocli reads this setting only from the root.
        line.setExpandAtFiles(parser.isExpandAtFiles());
      }
    }
    line.setOut(out);
    line.setErr(err);
    line.setCaseInsensitiveEnumValuesAllowed(true);
    line.setAbbreviatedOptionsAllowed(false);
    line.setParameterExceptionHandler(new UsageErrorHandler(context.command()));
    line.setExecutionExceptionHandler(new ExecutionErrorHandler(context.command()));
    HelpLayout.apply(line, context.command());
    return line;
  }
}
