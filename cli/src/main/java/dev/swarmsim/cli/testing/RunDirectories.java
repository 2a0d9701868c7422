package dev.swarmsim.cli.testing;

import dev.swarmsim.cli.recording.RunDirectory;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Assigns recording directories: the given one for a single run, otherwise a subdirectory each. */
final class RunDirectories {
  private final Path directory;
  private final boolean single;
  private final Map<String, Integer> used = new TreeMap<>();

  /**
   * @param single whether only one run is written
   */
  RunDirectories(Path directory, boolean single) {
    this.directory = directory;
    this.single = single;
  }

  /**
   * Returns an existing, empty directory for the next run.
   *
   * @param name the scenario name; duplicates get a numeric suffix
   * @throws UserErrorException if the directory contains unrelated files
   */
  RunDirectory next(String name) {
    if (single) {
      return RunDirectory.prepare(directory);
    }
    String plain = plain(name);
    int times = used.merge(plain, 1, Integer::sum);
    return RunDirectory.prepare(directory.resolve(times == 1 ? plain : plain + "-" + times));
  }

  /** Replaces characters that are not portable in file names. */
  static String plain(String name) {
    return name.replaceAll("[^A-Za-z0-9._-]", "-");
  }
}
