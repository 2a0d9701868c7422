package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Task;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Tree of nodes with one level per spread preference, in the order given (SwarmKit, {@code
 * scheduler/decision_tree.go}). A node without the label goes into an ordinary branch for the empty
 * string. Nodes that fail the filters are included. Descriptors other than {@code node.labels.X}
 * and {@code engine.labels.X} are ignored.
 */
final class PreferenceTree {
  private static final String NODE_LABEL = "node.labels.";
  private static final String ENGINE_LABEL = "engine.labels.";

  /** Label values from the root to this branch. */
  private final List<String> path;

  private final TreeMap<String, PreferenceTree> branches = new TreeMap<>();
  private final List<NodeUsage> nodes;
  private int tasks;

  private PreferenceTree(List<String> path, List<NodeUsage> nodes) {
    this.path = path;
    this.nodes = nodes;
  }

  /**
   * Builds the tree for a task's preferences.
   *
   * @param nodes ordered by id
   */
  static PreferenceTree of(List<NodeUsage> nodes, Task task) {
    List<Function<Node, String>> levels = levels(task);
    if (levels.isEmpty()) {
      PreferenceTree leaf = new PreferenceTree(List.of(), nodes);
      leaf.tasks = nodes.stream().mapToInt(info -> info.activeTasksOf(task.getServiceId())).sum();
      return leaf;
    }
    PreferenceTree root = new PreferenceTree(List.of(), new ArrayList<>());
    for (NodeUsage info : nodes) {
      int own = info.activeTasksOf(task.getServiceId());
      PreferenceTree tree = root;
      tree.tasks += own;
      for (Function<Node, String> level : levels) {
        tree = tree.getOrCreateBranch(level.apply(info.node()));
        tree.tasks += own;
      }
      tree.nodes.add(info);
    }
    return root;
  }

  /** Returns whether the task has a supported spread preference. */
  static boolean appliesTo(Task task) {
    return task.getSpec().getPlacement().getSpreadCount() > 0 && !levels(task).isEmpty();
  }

  /** Returns the label values from the root to this branch. */
  List<String> path() {
    return path;
  }

  /** Returns the branches in the order of their values; empty for a leaf. */
  Collection<PreferenceTree> branches() {
    return branches.values();
  }

  /** Returns the branch of a value. */
  PreferenceTree branch(String value) {
    return branches.get(value);
  }

  /** Returns the nodes of a leaf, ordered by id. */
  List<NodeUsage> nodes() {
    return nodes;
  }

  /** Returns all nodes in this subtree, ordered by branch and then by id. */
  List<NodeUsage> nodesBelow() {
    if (branches.isEmpty()) {
      return nodes;
    }
    return branches.values().stream().flatMap(branch -> branch.nodesBelow().stream()).toList();
  }

  /** Returns the service's active task count in this subtree when the tree was built. */
  int tasks() {
    return tasks;
  }

  private PreferenceTree getOrCreateBranch(String value) {
    PreferenceTree branch = branches.get(value);
    if (branch == null) {
      List<String> longer = new ArrayList<>(path);
      longer.add(value);
      branch = new PreferenceTree(List.copyOf(longer), new ArrayList<>());
      branches.put(value, branch);
    }
    return branch;
  }

  private static List<Function<Node, String>> levels(Task task) {
    return task.getSpec().getPlacement().getSpreadList().stream()
        .flatMap(descriptor -> level(descriptor).stream())
        .toList();
  }

  /**
   * Returns the function that reads a descriptor's label; empty if the descriptor is unsupported.
   */
  static Optional<Function<Node, String>> level(String descriptor) {
    String lower = descriptor.toLowerCase(Locale.ROOT);
    if (lower.startsWith(NODE_LABEL) && lower.length() > NODE_LABEL.length()) {
      String label = descriptor.substring(NODE_LABEL.length());
      return Optional.of(node -> node.getSpec().getAnnotations().getLabelsOrDefault(label, ""));
    }
    if (lower.startsWith(ENGINE_LABEL) && lower.length() > ENGINE_LABEL.length()) {
      String label = descriptor.substring(ENGINE_LABEL.length());
      return Optional.of(node -> node.getDescription().getEngineLabelsOrDefault(label, ""));
    }
    return Optional.empty();
  }
}
