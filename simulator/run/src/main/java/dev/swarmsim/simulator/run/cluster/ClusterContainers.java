package dev.swarmsim.simulator.run.cluster;

import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.scenario.Capability;
import java.util.List;
import java.util.Optional;

/** The Docker Engines of a cluster, and the traffic of their containers. */
public interface ClusterContainers {
  /** Returns a machine's Engine; empty while its daemon is down or paused. */
  Optional<Engine> engine(String node);

  /** Returns whether a machine's daemon is running, even if it is paused. */
  boolean runsEngine(String node);

  /** Opens a connection to a published port of a node; the protocol is as in a step. */
  RequestOutcome request(String node, String protocol, int port);

  /**
   * Returns the addresses of a name in a container.
   *
   * @throws IllegalArgumentException if no such container runs on the node
   */
  List<String> resolve(String node, String from, String name);

  /** Returns what visitors from this computer reach; see {@link Capability#PUBLISHED_PORTS}. */
  default PublishedRoutes published() {
    throw new UnsupportedOperationException("published ports");
  }

  /** Returns the name under which the unit {@code web.1} is drawn; empty if that is not known. */
  default Optional<String> drawnAs(String unit) {
    return Optional.empty();
  }

  /**
   * Returns a key for each running container of a workload on a machine. A restart changes the key.
   */
  default List<String> running(String node) {
    return List.of();
  }
}
