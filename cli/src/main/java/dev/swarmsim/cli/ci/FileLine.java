package dev.swarmsim.cli.ci;

import java.io.File;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A line of a file.
 *
 * @param file absolute, or relative to the current directory
 * @param line from 1; 0 for the whole file
 */
public record FileLine(Path file, long line) {
  /** Returns the place, unless the name is no file, like a built-in scenario or a pipe. */
  public static Optional<FileLine> of(String name, long line) {
    var file = new File(name);
    return file.isFile() ? Optional.of(new FileLine(file.toPath(), line)) : Optional.empty();
  }
}
