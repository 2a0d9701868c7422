package dev.swarmsim.simulator.scenario;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The cluster state that {@code TargetResolver} needs. */
public interface ClusterFacts {
  /** Returns all nodes in the order of the file: managers, workers, spare ones. */
  List<String> nodes();

  /**
   * Returns the managers of the swarm now, dead ones included, in the order of {@link #nodes()}.
   */
  List<String> managers();

  /** Returns the workers of the swarm now, dead ones included, in the order of {@link #nodes()}. */
  List<String> workers();

  /** Returns whether a node's machine and daemon are running and not paused. */
  boolean up(String node);

  /** Returns the leader with the highest term, even if it has lost its quorum. */
  Optional<String> leader();

  /**
   * Returns the node on which a task runs.
   *
   * @param task service and slot, {@code web.1}; for a global service, service and node
   */
  Optional<String> nodeOf(String task);

  /** Returns a node's labels. */
  Map<String, String> labels(String node);
}
