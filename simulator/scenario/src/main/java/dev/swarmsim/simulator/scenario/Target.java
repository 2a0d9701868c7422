package dev.swarmsim.simulator.scenario;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The nodes that a step applies to. {@code TargetResolver} resolves anything but node names when
 * the step runs. {@code toString} returns the scenario syntax.
 *
 * <p>Later releases add cases, so a switch needs a default.
 */
public sealed interface Target {

  /** Returns whether it always matches exactly one node. */
  default boolean single() {
    return switch (this) {
      case Node node -> true;
      case WorkerOf worker -> true;
      case Labelled labelled -> false;
      case Several several -> several.targets().size() == 1 && several.targets().get(0).single();
      case Group group -> group.single;
    };
  }

  /** Returns a target for exactly these nodes. */
  static Target named(List<String> nodes) {
    List<Target> targets = nodes.stream().<Target>map(Node::new).toList();
    return targets.size() == 1 ? targets.getFirst() : new Several(targets);
  }

  /**
   * Returns the node names.
   *
   * @throws IllegalStateException if the target is not resolved
   */
  default List<String> names() {
    return switch (this) {
      case Node node -> List.of(node.name());
      case Several several ->
          several.targets().stream().flatMap(part -> part.names().stream()).toList();
      case WorkerOf worker -> throw new IllegalStateException(worker + " is not resolved");
      case Labelled labelled -> throw new IllegalStateException(labelled + " is not resolved");
      case Group group -> throw new IllegalStateException(group + " is not resolved");
    };
  }

  /** A node by its name: {@code m1}. */
  record Node(String name) implements Target {
    @Override
    public String toString() {
      return name;
    }
  }

  /**
   * The node on which a task runs: {@code worker-of web.1}.
   *
   * @param task service and slot, {@code web.1}
   */
  record WorkerOf(String task) implements Target {
    @Override
    public String toString() {
      return "worker-of " + task;
    }
  }

  /** All nodes with a label: {@code label zone=a}. */
  record Labelled(String key, String value) implements Target {
    @Override
    public String toString() {
      return "label " + key + "=" + value;
    }
  }

  /** A list of targets; a random one excludes the nodes matched before it. */
  record Several(List<Target> targets) implements Target {
    public Several {
      targets = List.copyOf(targets);
    }

    @Override
    public String toString() {
      return targets.stream().map(Target::toString).collect(Collectors.joining(", ", "[", "]"));
    }
  }

  /** Keyword targets. */
  enum Group implements Target {
    LEADER("leader", true, "the current leader"),
    FOLLOWERS("followers", false, "all managers that are up, without the leader"),
    ONE_FOLLOWER("one-follower", true, "a random manager that is up and is not the leader"),
    ONE("one", true, "a random node that is up"),
    A_LIVE_MANAGER("a-live-manager", true, "a random manager that is up"),
    A_LIVE_WORKER("a-live-worker", true, "a random worker that is up"),
    MANAGERS("managers", false, "all managers, up or down"),
    WORKERS("workers", false, "all workers, up or down"),
    MINORITY("minority", false, "as many random managers as the swarm can lose: 1 of 3, 2 of 5"),
    MINORITY_THIRD("minority-third", false, "random managers, fewer than a third: 1 of 4, 2 of 7"),
    MAJORITY("majority", false, "a random majority of the managers: 2 of 3, 3 of 5"),
    ALL("all", false, "all nodes, up or down");

    private final String word;
    private final boolean single;
    private final String description;

    Group(String word, boolean single, String description) {
      this.word = word;
      this.single = single;
      this.description = description;
    }

    /** Returns a one-line description. */
    public String description() {
      return description;
    }

    @Override
    public String toString() {
      return word;
    }
  }
}
