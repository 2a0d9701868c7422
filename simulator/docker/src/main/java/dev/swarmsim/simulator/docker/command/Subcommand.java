package dev.swarmsim.simulator.docker.command;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * One command: it holds its flags, asks the Engine, and prints one thing.
 *
 * <p>Its picocli annotation has docker's name ({@code docker service ls}) and usage line.
 */
public abstract class Subcommand {
  @Spec private CommandSpec spec;

  @Parameters private final List<String> arguments = new ArrayList<>();

  /** Docker's name for it, e.g. {@code docker service ls}. */
  public final String name() {
    return spec.name();
  }

  /** Docker's usage line for it. */
  public final String usage() {
    return spec.usageMessage().customSynopsis()[0];
  }

  /** What docker's help says it does, in one sentence. */
  public final String summary() {
    return spec.usageMessage().description()[0];
  }

  /** The arguments that are not flags. */
  public final List<String> arguments() {
    return arguments;
  }

  /** Whether that flag was given, by its long name. */
  public final boolean given(String flag) {
    return spec.commandLine().getParseResult().hasMatchedOption(flag);
  }

  /** The long names of all flags that were given. */
  public final List<String> given() {
    return spec.commandLine().getParseResult().matchedOptions().stream()
        .map(option -> option.longestName())
        .toList();
  }

  public abstract ArgumentCount argumentCount();

  /** Whether flags end at the first argument, what follows being another command's. */
  public boolean flagsEndAtFirstArgument() {
    return false;
  }

  /**
   * Refuses what can be refused without asking anybody.
   *
   * @throws DockerException what docker, or its daemon, would say
   */
  public void check() {}

  /** Does it. A failure of the future is a {@link DockerException} or the Engine's. */
  public abstract CompletableFuture<Void> run(CommandContext context);
}
