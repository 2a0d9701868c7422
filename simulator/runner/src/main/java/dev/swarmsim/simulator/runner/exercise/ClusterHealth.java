package dev.swarmsim.simulator.runner.exercise;

import dev.swarmsim.simulator.run.cluster.ClusterAudit.Defect;
import dev.swarmsim.simulator.run.cluster.PublishedPort;
import dev.swarmsim.simulator.run.cluster.ReplicaCount;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds why a cluster is not healthy, for the goal {@code ends: healthy}. */
final class ClusterHealth {
  private final SimCluster cluster;
  private final Facts facts;
  private final List<Defect> defects = new ArrayList<>();

  private ClusterHealth(SimCluster cluster) {
    this.cluster = cluster;
    this.facts = cluster.facts();
  }

  /**
   * Returns the first defect whose subject counts, beginning with the control plane. It examines no
   * more than it needs for that.
   */
  static Optional<Defect> firstDefect(SimCluster cluster, Predicate<String> counts) {
    var health = new ClusterHealth(cluster);
    List<String> nodes =
        cluster.view().names().stream()
            .filter(name -> health.facts.role(name) != Facts.Role.NONE)
            .toList();
    List<Runnable> checks =
        List.of(
            health::checkQuorum,
            () -> nodes.forEach(health::checkNode),
            () -> health.defects.addAll(cluster.audit().defects()),
            () -> cluster.replicaCounts().forEach(health::checkWorkload),
            () -> cluster.publishedPorts().forEach(health::checkPort));
    for (Runnable check : checks) {
      check.run();
      health.defects.removeIf(defect -> !counts.test(defect.subject()));
      if (!health.defects.isEmpty()) {
        return Optional.of(health.defects.getFirst());
      }
    }
    return Optional.empty();
  }

  /** Returns the name of the cluster's managers in a goal's {@code except}. */
  static String managers(SimCluster cluster) {
    return cluster.orchestrator().words().manager().replace(' ', '-') + "s";
  }

  private void checkQuorum() {
    if (!facts.writable()) {
      defects.add(new Defect("", "the cluster accepts no change"));
    }
    if (facts.managersReachable() < facts.managers()) {

      defects.add(
          new Defect(
              managers(cluster),
              "only %s of %s voting members run and reach each other"
                  .formatted(facts.managersReachable(), facts.managers())));
    }
  }

  private void checkNode(String name) {
    if (!facts.up(name)) {
      defects.add(new Defect(name, name + " is down"));
    } else if (facts.node(name) != Facts.NodeState.READY) {
      defects.add(new Defect(name, name + " is not a ready node"));
    }
  }

  private void checkWorkload(String key, ReplicaCount count) {
    String name = key.replaceFirst("^default/", "");
    if (count.ready() != count.desired()) {
      defects.add(
          new Defect(
              name,
              "%s has %s of %s replicas ready".formatted(name, count.ready(), count.desired())));
    } else if (facts.updated(key) < count.desired()) {
      defects.add(new Defect(name, "%s has replicas of an older version".formatted(name)));
    }
  }

  /**
   * Checks a port on the ready nodes only. A node that is down has a defect of its own, which the
   * goal's {@code except} may exclude.
   */
  private void checkPort(PublishedPort port) {
    Map<Boolean, List<String>> byDuty =
        cluster.view().names().stream()
            .collect(Collectors.partitioningBy(node -> mustAnswer(node, port)));
    Predicate<String> answers = node -> facts.answers(port.number(), Optional.of(node)) > 0;

    // Asking one node reads the tasks of all, but the count of all nodes costs only what changed.
    long others = byDuty.get(false).stream().filter(answers).count();
    if (facts.answers(port.number(), Optional.empty()) - others < byDuty.get(true).size()) {
      String node = byDuty.get(true).stream().filter(answers.negate()).findFirst().orElseThrow();
      defects.add(
          new Defect(
              port.workload(), "port %s does not answer on %s".formatted(port.number(), node)));
    }
  }

  private boolean mustAnswer(String node, PublishedPort port) {
    return facts.role(node) != Facts.Role.NONE
        && facts.up(node)
        && facts.node(node) == Facts.NodeState.READY
        && port.isOpenOn().test(node);
  }
}
