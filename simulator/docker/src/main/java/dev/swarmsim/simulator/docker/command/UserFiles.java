package dev.swarmsim.simulator.docker.command;

import dev.swarmsim.simulator.engine.RegistryLogin;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The files that a command line can name, and the user's logins. */
@FunctionalInterface
public interface UserFiles {
  /** Returns the text of a file; empty if it does not exist. */
  Optional<String> read(String path);

  /**
   * Like {@link #read}, for a file of any kind, as {@link
   * dev.swarmsim.simulator.archive.FileContent}.
   */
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
