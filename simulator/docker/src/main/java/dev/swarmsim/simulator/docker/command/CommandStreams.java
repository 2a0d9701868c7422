package dev.swarmsim.simulator.docker.command;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.scenario.commandline.ContainerLogin;
import java.util.Optional;

/** The standard streams of a command. */
public interface CommandStreams {
  /** Returns all of standard input; empty if there is none. */
  Optional<String> input();

  /** Returns whether standard input is the terminal of a shell, which no command can read. */
  default boolean readsTerminal() {
    return false;
  }

  /** Returns whether standard output goes to a file or a pipe of a shell. */
  default boolean isRedirected() {
    return false;
  }

  /** Returns whether an interrupt is the user's Ctrl-C, which an attached container gets too. */
  default boolean forwardsCtrlC() {
    return false;
  }

  /** Reports that the command needs something that is not simulated. */
  default void lacks(Gap gap) {}

  /** Reports that the command fails because no container has a name or id. */
  default void missed(String reference) {}

  void write(String text, boolean error);

  /** Returns whether the command is typed in a terminal, which it can move into a container. */
  default boolean canEnter() {
    return false;
  }

  /** Moves the terminal into a container, once the command has ended with success. */
  default void enter(ContainerLogin login) {}
}
