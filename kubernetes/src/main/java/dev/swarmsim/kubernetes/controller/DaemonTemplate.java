package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.WorkloadRules;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The current template of a daemon set with its added tolerations, and the nodes that it fits. */
record DaemonTemplate(Tree set, Tree template) {
  private static final String GENERATION = "pod-template-generation";
  private static final List<Tree> TOLERATIONS =
      List.of(
          toleration("not-ready", "NoExecute"),
          toleration("unreachable", "NoExecute"),
          toleration("disk-pressure", "NoSchedule"),
          toleration("memory-pressure", "NoSchedule"),
          toleration("pid-pressure", "NoSchedule"),
          toleration("unschedulable", "NoSchedule"));

  /**
   * A node with the set's pods on it.
   *
   * @param exists false for a deleted node that still has pods
   * @param desired whether it gets a pod
   * @param keeps whether a pod may stay on it, which a taint with NoSchedule allows
   * @param pods those that are bound to it first, then the oldest first
   */
  record Place(String node, boolean exists, boolean desired, boolean keeps, List<Tree> pods) {}

  private static Tree toleration(String name, String effect) {
    return Nodes.taint("node.kubernetes.io/" + name, effect).put("operator", "Exists");
  }

  static DaemonTemplate of(Tree set, String hash) {
    Tree given = set.tree("spec.template");
    var added = new ArrayList<>(TOLERATIONS);
    if (given.flag("spec.hostNetwork")) {
      added.add(toleration("network-unavailable", "NoSchedule"));
    }
    // An added toleration replaces one of the template that differs only in its seconds.
    var tolerations = new ArrayList<>(given.trees("spec.tolerations"));
    tolerations.replaceAll(
        one -> Optional.of(one.without("tolerationSeconds")).filter(added::contains).orElse(one));
    added.removeAll(tolerations);
    tolerations.addAll(added);
    return new DaemonTemplate(
        set,
        given
            .with("spec.tolerations", tolerations)
            .withLabel(TemplateHistory.HASH, hash)
            .withLabel(GENERATION, set.annotations().value(WorkloadRules.TEMPLATE_GENERATION)));
  }

  boolean isNew(Tree pod) {
    return Stream.of(TemplateHistory.HASH, GENERATION)
        .anyMatch(label -> template.labels().value(label).equals(pod.labels().get(label)));
  }

  /** Returns a new pod that the scheduler can place only on one node. */
  Tree pod(String node) {
    Tree term =
        Tree.EMPTY.plus(
            "matchFields",
            Tree.of("key", "metadata.name", "operator", "In", "values", List.of(node)));
    return Dependents.pod(set, template)
        .with("spec." + Nodes.REQUIRED_AFFINITY, Tree.of("nodeSelectorTerms", List.of(term)));
  }

  /** Returns all nodes. A pod that has ended and is deleted does not count. */
  List<Place> places(List<Tree> pods, ObjectCache objects) {
    var byNode = new TreeMap<String, List<Tree>>();
    pods.stream()
        .filter(pod -> !(Pods.isFinished(pod) && pod.isDeleting()))
        .sorted(
            Comparator.comparing((Tree pod) -> Pods.node(pod).isEmpty())
                .thenComparing(Dependents.byAge()))
        .forEach(pod ->
            byNode
                .computeIfAbsent(
                    pod.text("spec.nodeName", Nodes.pinned(pod.tree("spec"))),
                    _ -> new ArrayList<>())
                .add(pod));
    byNode.remove("");
    var places = new ArrayList<Place>();
    for (Tree node : objects.all(ApiKind.NODE)) {
      places.add(place(node, Objects.requireNonNullElse(byNode.remove(node.name()), List.of())));
    }
    byNode.forEach((node, left) -> places.add(new Place(node, false, false, false, left)));
    return places;
  }

  Place place(Tree node, List<Tree> pods) {
    Tree spec = template.tree("spec");
    List<Tree> taints = Nodes.taints(node);
    boolean keeps =
        Nodes.isSelected(spec, node)
            && spec.text("nodeName", node.name()).equals(node.name())
            && Nodes.tolerates(
                spec,
                taints.stream().filter(one -> one.text("effect").equals("NoExecute")).toList());
    return new Place(node.name(), true, keeps && Nodes.tolerates(spec, taints), keeps, pods);
  }
}
