package dev.swarmsim.simulator.docker.command;

import dev.swarmsim.simulator.engine.RegistryLogin;
import dev.swarmsim.simulator.scenario.FileText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The files that a command line can name, and the user's logins. */
@FunctionalInterface
public interface UserFiles {
  /**
   * Returns a small file as {@link dev.swarmsim.simulator.base.archive.FileContent}, in which UTF-8
   * text is itself; empty if it does not exist.
   */
  Optional<String> read(String path);

  /** Like {@link #read}, for a file that a command parses, as {@link FileText}. */
  default Optional<String> text(String path) {
    return read(path).map(content -> FileText.of(path, content));
  }

  /** Like {@link #read}, for a file of any size. The content of a large one is omitted. */
  default Optional<String> content(String path) {
    return read(path);
  }

  /** Returns the sorted paths of all files below a directory, relative to it. */
  default List<String> list(String directory) {
    return List.of();
  }

  /** Returns the directory in which relative paths begin. */
  default String workingDirectory() {
    return "/root";
  }

  /** Creates or replaces a file for later commands. */
  default void write(String path, String content) {
    throw DockerException.refusal("open " + path + ": read-only file system");
  }

  /** Returns the mutable results of {@code docker login}, by registry. By default none is kept. */
  default Map<String, RegistryLogin> logins() {
    return new TreeMap<>();
  }
}
