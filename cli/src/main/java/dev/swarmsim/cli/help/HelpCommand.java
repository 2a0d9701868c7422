package dev.swarmsim.cli.help;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.ExitCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** Shows the overview, the list of all commands, or the help of one as {@code --help} does. */
@picocli.CommandLine.Command(
    header = "Shows the help for a command.",
    footer = {
      "  swarmsim help  where to start",
      "  swarmsim help all  all commands, and the exit codes",
      "  swarmsim help run  one command"
    })
public final class HelpCommand extends CliCommand {
  private static final String ALL = "all";

  /** What applies to every command. */
  static final String GENERAL =
      """
      Options of every command:
        --color auto|always|never, --help

      Exit codes:
        0 success           4 internal error    8 blocked
        1 check failed      5 replay differed   9 at risk
        2 usage error       6 undecided       130 interrupted
        3 invalid scenario  7 changes
      """;

  @Parameters(
      arity = "0..1",
      paramLabel = "COMMAND",
      description = "Command to describe, or all to list them (default: where to start).")
  private Optional<String> name = Optional.empty();

  @Spec private CommandSpec ownSpec;

  @Option(names = "--man", description = "Print the help of all commands as a man page.")
  private boolean man;

  private final Map<String, List<String>> groups;

  /**
   * @param groups the names of all commands by heading, in the order of the list
   */
  public HelpCommand(Map<String, List<String>> groups) {
    this.groups = groups;
  }

  @Override
  public Integer call() {
    CommandLine program = ownSpec.commandLine().getParent();
    if (man) {
      printText(ManPage.of(ownSpec.root()));
    } else if (name.equals(Optional.of(ALL))) {
      printAll(program);
    } else if (name.isPresent() && !program.getSubcommands().containsKey(name.get())) {
      throw new UnmatchedArgumentException(program, List.of(name.get()));
    } else {
      name.map(program.getSubcommands()::get).orElse(program).usage(program.getOut(), Ansi.OFF);
    }
    return ExitCode.SUCCESS;
  }

  private void printAll(CommandLine program) {
    groups.forEach((heading, names) -> {
      print(heading + ":");
      for (String command : names) {
        String[] summary =
            program.getSubcommands().get(command).getCommandSpec().usageMessage().header();
        print("  %-12s %s".formatted(command, String.join(" ", summary)));
      }
      print("");
    });
    printText(GENERAL);
  }
}
