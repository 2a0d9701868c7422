package dev.swarmsim.simulator.docker.command;

import dev.swarmsim.scheduler.model.NetworkSpec;
import java.util.List;
import java.util.Optional;

/** A command that deploys stack files. */
public interface StackDefinition {
  /**
   * Returns the networks that the files define, whether or not they exist.
   *
   * @throws DockerException if the files are rejected
   */
  List<NetworkSpec> networks(UserFiles files, UserEnvironment environment, Optional<String> stdin);
}
