package dev.swarmsim.simulator.scenario;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The files that a scenario's docker commands can open: inline files and those in its directory.
 *
 * @param inline contents by path, from {@code files:}
 * @param directory the base of other paths; empty if there are only inline files
 */
public record ScenarioFiles(SortedMap<String, String> inline, Optional<Path> directory) {
  /** No files at all. */
  public static final ScenarioFiles NONE = new ScenarioFiles(new TreeMap<>(), Optional.empty());

  public ScenarioFiles {
    inline = Collections.unmodifiableSortedMap(new TreeMap<>(inline));
  }

  /**
   * Reads a UTF-8 file of at most 4 MiB.
   *
   * @param path relative to the scenario's directory, with or without {@code ./}
   * @return empty if there is no such file, or it cannot be read
   */
  public Optional<String> read(String path) {
    try {
      return open(path);
    } catch (UncheckedIOException tooLarge) {
      return Optional.empty();
    }
  }

  /**
   * Like {@link #read}, but distinguishes a file that is too large from a missing one.
   *
   * @throws UncheckedIOException if the file exceeds {@link FileLimit#COMMAND_INPUT}
   */
  public Optional<String> open(String path) {
    String plain = path.startsWith("./") ? path.substring(2) : path;
    String brought = inline.get(plain);
    if (brought != null || directory.isEmpty()) {
      return Optional.ofNullable(brought);
    }
    try {
      Path file = directory.get().resolve(plain);
      if (!Files.isRegularFile(file)) {
        return Optional.empty();
      }
      if (Files.size(file) > FileLimit.COMMAND_INPUT.maxBytes()) {
        IOException cause = FileLimit.COMMAND_INPUT.exceeded();
        throw new UncheckedIOException("read " + path + ": " + cause.getMessage(), cause);
      }
      return Optional.of(Files.readString(file, StandardCharsets.UTF_8));
    } catch (IOException | InvalidPathException e) {
      return Optional.empty();
    }
  }
}
