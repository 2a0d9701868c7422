package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.expression.Vocabulary;
import dev.swarmsim.simulator.scenario.yaml.input.Problems;
import dev.swarmsim.simulator.scenario.yaml.input.Scalars;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Reads targets: names, words like {@code leader}, {@code worker-of web.1}, and lists of them. */
final class TargetReader {
  private static final int MAX_LISTED = 12;
  private static final Pattern QUALIFIED = Pattern.compile("[\\w-]+/\\w[\\w.-]*");
  private static final Pattern TASK = Pattern.compile("[A-Za-z0-9_-]+\\.[A-Za-z0-9_-]+");

  private final Problems problems;
  private final Scalars scalars;
  private final Optional<ClusterLayout> cluster;
  private final List<String> nodes;

  /**
   * @param cluster the cluster; empty if it is invalid, in which case any name is accepted
   */
  TargetReader(Optional<ClusterLayout> cluster, Problems problems) {
    this.problems = problems;
    this.scalars = new Scalars(problems);
    this.cluster = cluster;
    this.nodes = cluster.map(ClusterLayout::names).orElse(List.of());
  }

  /** Returns the cluster; empty if it could not be read. */
  Optional<ClusterLayout> cluster() {
    return cluster;
  }

  /** Reads a target that matches exactly one node. */
  Optional<Target> one(Node node, String what) {
    Optional<Target> target = target(node, what);
    if (target.isPresent() && !target.get().single()) {
      problems.add(node, "\"%s\" needs one node; %s may be several".formatted(what, target.get()));
      return Optional.empty();
    }
    return target;
  }

  /** Reads a target that matches any number of nodes. */
  Optional<Target> target(Node node, String what) {
    if (!(node instanceof SequenceNode sequence)) {
      return scalars.text(node, what).flatMap(word -> word(node, word));
    }
    var targets = new ArrayList<Target>();
    for (Node item : sequence.getValue()) {
      scalars.text(item, what).flatMap(word -> word(item, word)).ifPresent(targets::add);
    }
    if (sequence.getValue().isEmpty()) {
      problems.add(node, what + " needs at least one node");
    }
    return targets.isEmpty() ? Optional.empty() : Optional.of(new Target.Several(targets));
  }

  private Optional<Target> word(Node node, String word) {
    for (Target.Group group : Target.Group.values()) {
      if (group.toString().equals(word) || keyword(group).equals(word)) {
        return Optional.of(group);
      }
    }
    if (word.startsWith("worker-of ")) {
      return workerOf(node, word.substring("worker-of ".length()).strip());
    }
    if (word.startsWith("label ")) {
      return labelled(node, word.substring("label ".length()).strip());
    }
    String name = Vocabulary.node(word, nodes);
    if (cluster.isEmpty() || nodes.contains(name)) {
      return Optional.of(new Target.Node(name));
    }
    var known = new ArrayList<String>();
    Arrays.stream(Target.Group.values()).map(this::keyword).forEach(known::add);
    known.addAll(nodes);
    problems.unknown(
        node,
        "unknown node \"%s\"; the cluster has %s".formatted(word, summary(cluster.get())),
        word,
        known);
    return Optional.empty();
  }

  /** Returns the cluster's own spelling; without a valid cluster, that of Kubernetes passes too. */
  private String keyword(Target.Group group) {
    return cluster
        .map(layout -> layout.orchestrator().words().keyword(group.toString()))
        .orElseGet(() -> group.toString().replace("manager", "control-plane"));
  }

  private Optional<Target> workerOf(Node node, String task) {
    if (isQualified(task)) {
      return qualified(node, task).map(Target.WorkerOf::new);
    }
    if (!TASK.matcher(task).matches()) {
      problems.add(node, "expected a service and a slot, as in \"worker-of web.1\"");
      return Optional.empty();
    }
    return Optional.of(new Target.WorkerOf(task));
  }

  /** Returns whether a name has a slash, and the cluster may have namespaces. */
  boolean isQualified(String name) {
    return name.contains("/")
        && cluster.map(plan -> plan.orchestrator().has(Capability.NAMESPACES)).orElse(true);
  }

  /** Reads a workload or a pod with its namespace, and optionally with a slot. */
  Optional<String> qualified(Node node, String name) {
    if (!QUALIFIED.matcher(name).matches()) {
      problems.add(node, "expected NAMESPACE/NAME, as in prod/web.1, not \"" + name + "\"");
      return Optional.empty();
    }
    return Optional.of(name);
  }

  private Optional<Target> labelled(Node node, String label) {
    int equals = label.indexOf('=');
    if (equals <= 0) {
      problems.add(node, "a label needs a key and a value, as in \"label zone=a\"");
      return Optional.empty();
    }
    var target = new Target.Labelled(label.substring(0, equals), label.substring(equals + 1));
    boolean known =
        cluster.isEmpty()
            || cluster.get().nodes().stream()
                .anyMatch(plan -> target.value().equals(plan.labels().get(target.key())));
    if (!known) {
      problems.add(node, "no node of the cluster has the label \"" + label + "\"");
      return Optional.empty();
    }
    return Optional.of(target);
  }

  /** Summarizes the node names: {@code m1..m3, w1..w4}. */
  static String summary(ClusterLayout cluster) {
    if (cluster.imported().isPresent()) {
      List<String> names = cluster.names();
      return names.size() <= MAX_LISTED
          ? String.join(", ", names)
          : String.join(", ", names.subList(0, MAX_LISTED))
              + " and "
              + (names.size() - MAX_LISTED)
              + " more";
    }
    var parts = new ArrayList<String>();
    summary(parts, cluster.orchestrator().managerPrefix(), cluster.managers().count());
    summary(parts, "w", cluster.workers().count());
    summary(parts, "n", cluster.spares().count());
    return String.join(", ", parts);
  }

  private static void summary(List<String> parts, String prefix, int count) {
    if (count == 1) {
      parts.add(prefix + 1);
    } else if (count > 1) {
      parts.add(prefix + "1.." + prefix + count);
    }
  }
}
