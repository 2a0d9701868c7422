package dev.swarmsim.simulator.kube.explain;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.scheduling.PodForecast;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.run.explain.PlacementObstacle;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the pending pods that no node fits, and the pods of lost nodes whose replacements none
 * will.
 */
public final class PodObstacles {
  /** The controllers that replace an evicted pod without waiting for its node. */
  private static final Map<String, ApiKind> REPLACING =
      Map.of(
          "ReplicaSet",
          ApiKind.REPLICA_SET,
          "ReplicationController",
          ApiKind.REPLICATION_CONTROLLER,
          "Job",
          ApiKind.JOB);

  private PodObstacles() {}

  /**
   * Returns the obstacles by the uid of the pod, given the {@linkplain NodeOutlook#lost lost
   * nodes}.
   */
  public static SortedMap<String, PlacementObstacle> of(ObjectCache objects, Set<String> lost) {
    var obstacles = new TreeMap<String, PlacementObstacle>();
    var scheduled = new ArrayList<Tree>();
    for (Tree pod : objects.all(ApiKind.POD)) {
      String node = Pods.node(pod);
      boolean stranded = lost.contains(node) && needsReplacement(objects, pod);
      if (stranded && bypassesScheduler(objects, pod)) {
        obstacles.put(
            pod.uid(),
            new PlacementObstacle("nodeName " + node, List.of(node), new TreeMap<>(), true));
      } else if (stranded || isUnschedulable(pod)) {
        scheduled.add(pod);
      }
    }
    Map<String, PodForecast.Blocked> blocked = PodForecast.of(objects, lost, scheduled);
    var ofBatch = new IdentityHashMap<PodForecast.Blocked, PlacementObstacle>();
    for (Tree pod : scheduled) {
      PodForecast.Blocked why = blocked.get(pod.uid());
      if (why == null) {
        continue;
      }
      PlacementObstacle obstacle =
          ofBatch.computeIfAbsent(
              why,
              _ ->
                  new PlacementObstacle(
                      selector(pod.tree("spec")), why.lost(), why.rejected(), why.certain()));
      if (!isUnschedulable(pod) || obstacle.addsToMessage()) {
        obstacles.put(pod.uid(), obstacle);
      }
    }
    return obstacles;
  }

  /** Returns whether a pod gets a replacement by itself when its node stays lost. */
  static boolean isReplacedInTime(Tree pod) {
    List<Tree> taints = List.of(Nodes.taint(Nodes.UNREACHABLE, "NoExecute"));
    return Pods.isActive(pod)
        && REPLACING.containsKey(ownerKind(pod))
        && Nodes.toleratedNanos(pod, taints) < Long.MAX_VALUE;
  }

  /**
   * A terminating pod already has its replacement, except in a stateful set or if that was
   * rejected.
   */
  private static boolean needsReplacement(ObjectCache objects, Tree pod) {
    return ownerKind(pod).equals("StatefulSet")
        || (pod.isDeleting() && Conditions.holds(owner(objects, pod), "ReplicaFailure"))
        || (Pods.isActive(pod) && REPLACING.containsKey(ownerKind(pod)));
  }

  private static boolean isUnschedulable(Tree pod) {
    return Pods.node(pod).isEmpty()
        && Pods.isActive(pod)
        && !ownerKind(pod).equals("DaemonSet")
        && Conditions.find(pod, "PodScheduled").text("reason").equals("Unschedulable");
  }

  private static boolean bypassesScheduler(ObjectCache objects, Tree pod) {
    return owner(objects, pod).text("spec.template.spec.nodeName").equals(Pods.node(pod));
  }

  private static Tree owner(ObjectCache objects, Tree pod) {
    ApiKind kind = REPLACING.getOrDefault(ownerKind(pod), ApiKind.STATEFUL_SET);
    return objects
        .find(kind, pod.namespace(), Owners.controller(pod).text("name"))
        .orElse(Tree.EMPTY);
  }

  private static String ownerKind(Tree pod) {
    return Owners.controller(pod).text("kind");
  }

  private static String selector(Tree spec) {
    var parts = new ArrayList<String>();
    if (!spec.tree("nodeSelector").isEmpty()) {
      parts.add("nodeSelector " + Selector.ofLabels(spec.tree("nodeSelector")));
    }
    List<Tree> terms = spec.tree(Nodes.REQUIRED_AFFINITY).trees("nodeSelectorTerms");
    if (!terms.isEmpty()) {
      parts.add(
          "nodeAffinity "
              + terms.stream().map(PodObstacles::term).collect(Collectors.joining(" or ")));
    }
    return String.join(" with ", parts);
  }

  private static String term(Tree term) {
    return Stream.concat(
            term.trees("matchExpressions").stream(), term.trees("matchFields").stream())
        .map(one -> Selector.Requirement.of(one).toString())
        .collect(Collectors.joining(","));
  }
}
