package dev.swarmsim.cli.input;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.simulator.kubectl.KubectlCli;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;

/** Reads the user's files that a line of kubectl names. */
public final class KubectlFiles {
  private KubectlFiles() {}

  /**
   * Returns them by their paths.
   *
   * @throws UserErrorException if one exists and cannot be read
   */
  public static SortedMap<String, String> of(List<String> words) {
    try {
      return KubectlCli.filesOf(words, Path.of("").toAbsolutePath());
    } catch (UncheckedIOException unreadable) {
      throw new UserErrorException(ExitCode.USAGE, "cannot " + unreadable.getMessage());
    }
  }
}
