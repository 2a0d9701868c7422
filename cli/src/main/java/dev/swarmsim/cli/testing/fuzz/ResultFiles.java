package dev.swarmsim.cli.testing.fuzz;

import dev.swarmsim.simulator.campaign.ResultLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds the results files that a command line names. */
final class ResultFiles {
  private ResultFiles() {}

  /**
   * Expands each directory to its own results file or, without one, to those of its subdirectories.
   */
  static List<Path> of(List<Path> named) {
    return named.stream().flatMap(path -> expand(path).stream()).distinct().toList();
  }

  private static List<Path> expand(Path path) {
    Path own = Files.isDirectory(path) ? path.resolve(ResultLog.FILE) : path;
    if (Files.exists(own)) {
      return List.of(own);
    }
    try (Stream<Path> children = Files.list(path)) {
      List<Path> shards =
          children
              .map(child -> child.resolve(ResultLog.FILE))
              .filter(Files::exists)
              .sorted()
              .toList();
      return shards.isEmpty() ? List.of(own) : shards;
    } catch (IOException unreadable) {
      // Reading the file reports the reason.
      return List.of(own);
    }
  }
}
