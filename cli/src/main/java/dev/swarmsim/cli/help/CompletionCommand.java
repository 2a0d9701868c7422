package dev.swarmsim.cli.help;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.ExitCode;
import picocli.AutoComplete;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints the shell completion script. */
@picocli.CommandLine.Command(
    header = "Prints a completion script for bash and zsh.",
    footer = "  swarmsim completion > ~/.swarmsim-completion  then source it in ~/.bashrc")
public final class CompletionCommand extends CliCommand {
  @Spec private CommandSpec command;

  @Override
  public Integer call() {
    printText(AutoComplete.bash("swarmsim", command.root().commandLine()));
    return ExitCode.SUCCESS;
  }
}
