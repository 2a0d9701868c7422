package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.docker.command.UserFiles;
import java.util.Optional;

/** The files of a user who types docker commands. */
@FunctionalInterface
public interface Workspace extends UserFiles {
  /** A user without files. */
  Workspace EMPTY = _ -> Optional.empty();

  /**
   * Returns the content of a file, in which UTF-8 text is itself.
   *
   * @param path as the user wrote it, relative to where the user works
   * @return empty if there is no such file
   */
  @Override
  Optional<String> read(String path);
}
