package dev.swarmsim.cli.help;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.ExitCode;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** Shows the help of a command, as {@code COMMAND --help} does. */
@picocli.CommandLine.Command(
    header = "Shows the help for a command.",
    footer = {"  swarmsim help", "  swarmsim help run"})
public final class HelpCommand extends CliCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "COMMAND",
      description = "Command to describe (default: list all commands).")
  private Optional<String> name = Optional.empty();

  @Spec private CommandSpec ownSpec;

  @Option(names = "--man", description = "Print the help of all commands as a man page.")
  private boolean man;

  @Override
  public Integer call() {
    if (man) {
      printText(ManPage.of(ownSpec.root()));
      return ExitCode.SUCCESS;
    }
    CommandLine program = ownSpec.commandLine().getParent();
    if (name.isPresent() && !program.getSubcommands().containsKey(name.get())) {
      throw new UnmatchedArgumentException(program, List.of(name.get()));
    }
    CommandLine subject = name.map(program.getSubcommands()::get).orElse(program);
    subject.usage(program.getOut(), Ansi.OFF);
    return ExitCode.SUCCESS;
  }
}
