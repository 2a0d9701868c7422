package dev.swarmsim.simulator.machine;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.scenario.commandline.ContainerLogin;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * What the shell of a machine gives to a program: streams, variables, files and the editor.
 * Relative paths start at the shell's working directory.
 */
public interface CommandConsole {
  /** Returns the text of a pipe or a redirection; empty if the input is the terminal. */
  Optional<String> input();

  /** Returns the exported variables. */
  Map<String, String> variables();

  /** Writes to standard output immediately. */
  void print(String text);

  /** Returns whether standard output goes to a file or a pipe. */
  default boolean isRedirected() {
    return false;
  }

  /** Writes to standard error immediately. */
  void printError(String text);

  /** Returns the content of a file; empty if there is none. */
  Optional<String> read(String path);

  /**
   * Returns the content of a file of the machine itself, without counting that as a use of the
   * shell.
   *
   * @throws java.io.UncheckedIOException if the path is not simulated, or the machine is off
   */
  default Optional<String> peek(String path) {
    return Optional.empty();
  }

  /** Returns the absolute form of a path. */
  default String resolve(String path) {
    return path;
  }

  /** Returns the sorted paths of all files below a directory, relative to it. */
  List<String> list(String directory);

  /**
   * Creates or replaces a file.
   *
   * @throws java.io.UncheckedIOException if its directory is missing, or the machine has no room
   */
  void write(String path, String content);

  /** Reports a gap of the command. A gap that {@linkplain Gap#stops stops} ends the whole line. */
  default void lacks(Gap gap) {}

  /** Returns the command's first gap, which may be a path that it has tried to read or write. */
  default Optional<Gap> gap() {
    return Optional.empty();
  }

  /** Reports the name of a container or system object that the command has failed to find. */
  default void missed(String name) {}

  /** Records that the command depends on the shell, so a plain client step could not replace it. */
  default void usesShell() {}

  /** Makes the shell reject a path whose content the program keeps outside the machine's files. */
  default void reserve(String path, String why) {}

  /**
   * Lets the user edit a text. Virtual time passes meanwhile.
   *
   * @param name the file name that the editor shows
   * @return the saved text; empty if the user left without saving. It fails with an {@link
   *     java.io.UncheckedIOException} if there is no editor, as in a scenario
   */
  CompletableFuture<Optional<String>> edit(String name, String text);

  /** Returns whether the command is typed in a terminal, which it can move into a container. */
  default boolean canEnter() {
    return false;
  }

  /** Moves the terminal into a container, once the command has ended with success. */
  default void enter(ContainerLogin login) {}
}
