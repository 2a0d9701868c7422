package dev.swarmsim.cli;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.RootCommand;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.help.HelpLayout;
import dev.swarmsim.cli.help.UsageErrorHandler;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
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
      Optional<CliCommand> plain = withOperandsOnly(out, err, arguments);
      exitCode =
          plain.isPresent()
              ? plain.get().call()
              : commandLine(out, err, arguments).execute(arguments);
    } catch (Exception | Error failure) {
      // picocli handles only exceptions. An uncaught Error would exit with 1, "check failed".
      exitCode =
          new ExecutionErrorHandler(context.command()).report(failure, err, List.of(arguments));
    }
    out.flush();
    err.flush();
    return exitCode;
  }

  /** Returns the command, ready to be called, if its line has no option and no {@code @FILE}. */
  private Optional<CliCommand> withOperandsOnly(
      PrintWriter out, PrintWriter err, String... arguments) {
    List<CommandTable.Row> rows = CommandTable.neededFor(arguments);
    List<String> words = List.of(arguments);
    if (rows.size() > 1
        || words.stream().anyMatch(word -> word.startsWith("-") || word.startsWith("@"))) {
      return Optional.empty();
    }
    return Optional.of(create(rows.getFirst(), out, err))
        .filter(command -> command.takeOperands(words.subList(1, words.size())));
  }

  private CliCommand create(CommandTable.Row row, PrintWriter out, PrintWriter err) {
    CliCommand command = row.factory().apply(simulator, context);
    command.printTo(out, err);
    return command;
  }

  /** Returns the parser for a command line; without arguments, it has all commands. */
  CommandLine commandLine(PrintWriter out, PrintWriter err, String... arguments) {
    var line = new CommandLine(new RootCommand());
    for (CommandTable.Row row : CommandTable.neededFor(arguments)) {
      CliCommand command = create(row, out, err);
      var parser = new CommandLine(command);
      command.configure(parser);
      line.addSubcommand(row.name(), parser);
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
