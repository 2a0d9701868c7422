package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.model.Task;
import java.util.Optional;
import java.util.function.Predicate;

/** Condition that a node must meet to run a task (SwarmKit, {@code scheduler/filter.go}). */
public interface Filter {
  /** Returns a short display name, such as "resources". */
  String name();

  /**
   * Returns the node predicate for a task; empty if this filter does not apply to it. The predicate
   * reads the node's current usage, so it stays valid while tasks are being placed.
   */
  Optional<Predicate<NodeUsage>> forTask(Task task);

  /**
   * Returns Docker's message for the nodes that this filter rejected.
   *
   * @param nodes the number of nodes; at least 1
   */
  String explain(int nodes);

  /** Explains why this filter rejects a node, such as "needs 2 CPUs, 0.5 left". */
  String detail(Task task, NodeUsage info);

  /** Appends a node count: "text on 1 node", "text on 3 nodes". */
  static String onNodes(String text, int nodes) {
    return nodes == 1 ? text + " on 1 node" : text + " on " + nodes + " nodes";
  }
}
