package dev.swarmsim.simulator.docker.command;

import java.util.Optional;

/** Read access to the files that a command line names. */
@FunctionalInterface
public interface UserFiles {
  /** Returns the content of a file; empty if it does not exist. */
  Optional<String> read(String path);
}
