package dev.swarmsim.simulator.advice.rehearsal;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.scenario.ClusterWords;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The nodes of a cluster at one time, as questions about any orchestrator read them.
 *
 * @param <N> the orchestrator's object for a node
 */
public interface NodeInventory<N> {
  /** Returns what the orchestrator calls its parts. */
  ClusterWords words();

  /** Returns the nodes, ordered by name. */
  List<N> nodes();

  /** Returns the name of a node's machine. */
  String name(N node);

  /**
   * Finds a node by its name, or by any other that the orchestrator has for it.
   *
   * @throws RehearsalException if there is none
   */
  N node(String name);

  /** Returns whether the orchestrator's software runs on a node. */
  boolean isUp(N node);

  /** Returns a node's labels. */
  Map<String, String> labels(N node);

  /** Returns the value of a label, for which a user may have several names. */
  Optional<String> label(N node, String name);

  /** Returns the nodes that have a vote, up or down. */
  List<N> managers();

  /** Returns whether the cluster can be changed. */
  boolean hasQuorum();

  /** Returns how many more managers can fail; negative if too few are up. */
  int spareManagers();

  /** Returns the number of nodes and of tasks or pods, with which the cost of a run grows. */
  long size();

  /** Returns the error for a name that no node has. */
  default RehearsalException missing(String name) {
    List<String> names = nodes().stream().map(this::name).toList();
    return new RehearsalException(
        "the %s has no node \"%s\"; %s"
            .formatted(
                words().cluster(),
                name,
                Suggestions.nearest(name, names)
                    .map(near -> "did you mean " + near + "?")
                    .orElse("its nodes are " + Prose.list(names))));
  }
}
