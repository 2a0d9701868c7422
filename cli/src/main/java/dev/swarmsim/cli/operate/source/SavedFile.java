package dev.swarmsim.cli.operate.source;

import dev.swarmsim.simulator.scenario.FileLimit;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** A file or standard input, read as a whole. */
public record SavedFile(String name, String text, Instant modified) {
  static SavedFile read(Path file) throws IOException {
    return new SavedFile(
        file.toString(),
        FileLimit.DOCKER_OUTPUT.readText(file),
        Files.getLastModifiedTime(file).toInstant());
  }

  /** Reads a stream to its end. */
  static SavedFile read(String name, Reader input) throws IOException {
    var text = new StringBuilder();
    char[] buffer = new char[1 << 16];
    for (int count = input.read(buffer); count >= 0; count = input.read(buffer)) {
      if (text.append(buffer, 0, count).length() > FileLimit.DOCKER_OUTPUT.maxBytes()) {
        throw FileLimit.DOCKER_OUTPUT.exceeded();
      }
    }
    return new SavedFile(name, text.toString(), Instant.now());
  }

  /** Returns a file itself, or the JSON and text files directly in a directory. */
  static List<Path> filesOf(Path path) throws IOException {
    if (!Files.isDirectory(path)) {
      return List.of(path);
    }
    try (Stream<Path> content = Files.list(path)) {
      return content
          .filter(file -> file.getFileName().toString().matches("(?i)[^.].*\\.(jsonl?|txt)"))
          .sorted()
          .toList();
    }
  }
}
