package dev.swarmsim.simulator.docker.command;

import dev.swarmsim.simulator.docker.stackfile.StackConverter;
import dev.swarmsim.simulator.docker.stackfile.UnsetVariable;
import java.util.Optional;

/** A command that deploys stack files. */
public interface StackDefinition {
  /**
   * Reads the files, without a swarm.
   *
   * @param unset receives the services by their names in the swarm
   * @throws DockerException if the files are rejected
   */
  StackConverter converter(
      UserFiles files,
      UserEnvironment environment,
      Optional<String> stdin,
      UnsetVariable.Handler unset);
}
