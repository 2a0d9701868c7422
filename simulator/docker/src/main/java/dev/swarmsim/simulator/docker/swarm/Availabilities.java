package dev.swarmsim.simulator.docker.swarm;

import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.simulator.docker.command.DockerException;
import java.util.Optional;

/** Parses a node's availability. */
final class Availabilities {
  private Availabilities() {}

  static Optional<NodeSpec.Availability> find(String text) {
    return switch (text) {
      case "active" -> Optional.of(NodeSpec.Availability.ACTIVE);
      case "pause" -> Optional.of(NodeSpec.Availability.PAUSE);
      case "drain" -> Optional.of(NodeSpec.Availability.DRAIN);
      default -> Optional.empty();
    };
  }

  /**
   * Parses the value for {@code swarm init} and {@code swarm join}.
   *
   * @throws DockerException if it is unknown
   */
  static NodeSpec.Availability ofNewNode(String text) {
    return find(text)
        .orElseThrow(() ->
            DockerException.refusal(
                "invalid availability \""
                    + text
                    + "\", only active, pause and drain are supported"));
  }
}
