package dev.swarmsim.cli;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Assigns recording directories: the given one for a single run, otherwise a subdirectory each. */
final class RecordFolders {
  private final Path folder;
  private final boolean alone;
  private final Map<String, Integer> used = new TreeMap<>();

  /**
   * @param alone whether only one run is written
   */
  RecordFolders(Path folder, boolean alone) {
    this.folder = folder;
    this.alone = alone;
  }

  /**
   * Returns an existing, empty directory for the next run.
   *
   * @param name the scenario name; duplicates get a numeric suffix
   * @throws MistakeException if the directory contains unrelated files
   */
  RecordFolder next(String name) {
    if (alone) {
      return RecordFolder.prepare(folder);
    }
    String plain = plain(name);
    int times = used.merge(plain, 1, Integer::sum);
    return RecordFolder.prepare(folder.resolve(times == 1 ? plain : plain + "-" + times));
  }

  /** Replaces characters that are not portable in file names. */
  static String plain(String name) {
    return name.replaceAll("[^A-Za-z0-9._-]", "-");
  }
}
