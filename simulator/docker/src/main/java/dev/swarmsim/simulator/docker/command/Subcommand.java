package dev.swarmsim.simulator.docker.command;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Base class of commands: holds the flags, calls the Engine and prints the result.
 *
 * <p>Its picocli annotation has docker's name ({@code docker service ls}) and usage line.
 */
public abstract class Subcommand {
  @Parameters private final List<String> arguments = new ArrayList<>();

  private List<String> givenFlags = List.of();

  /** Returns docker's name for it, e.g. {@code docker service ls}. */
  public final String name() {
    return declaration().name();
  }

  /** Returns docker's usage line for it. */
  public final String usage() {
    return declaration().customSynopsis()[0];
  }

  /** Returns the one-sentence description from docker's help. */
  public final String summary() {
    return declaration().description()[0];
  }

  private Command declaration() {
    return getClass().getAnnotation(Command.class);
  }

  /** Returns the arguments that are not flags. */
  public final List<String> arguments() {
    return arguments;
  }

  /** Returns whether that flag was given, by its long name. */
  public final boolean given(String flag) {
    return givenFlags.contains(flag);
  }

  /** Returns the long names of all flags that were given. */
  public final List<String> given() {
    return givenFlags;
  }

  /** Records the long names of the flags that the parser found, in order. */
  public final void given(List<String> flags) {
    givenFlags = List.copyOf(flags);
  }

  /** Returns how many arguments it accepts: by default, as many as its usage line shows. */
  public ArgumentCount argumentCount() {
    return ArgumentCount.shownBy(usage().substring(name().length()));
  }

  /**
   * Returns whether flag parsing stops at the first argument, because a container's command
   * follows.
   */
  public boolean flagsEndAtFirstArgument() {
    return false;
  }

  /**
   * Validates the command without contacting the daemon.
   *
   * @throws DockerException with the message of docker or its daemon
   */
  public void check() {}

  /** Runs the command. The future fails with a {@link DockerException} or an Engine error. */
  public abstract CompletableFuture<Void> run(CommandContext context);
}
