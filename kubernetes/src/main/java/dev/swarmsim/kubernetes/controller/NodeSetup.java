package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.Notice;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Addresses;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Gives a node its range of pod addresses and its old labels, keeps new pods from it while it is
 * not ready, under pressure or cordoned, and marks the pods of a silent node as not ready.
 */
final class NodeSetup implements Controller {
  private static final long FIRST_RANGE = Addresses.parse("10.244.0.0");

  /** The taint for each condition that holds. */
  private static final Tree BY_CONDITION =
      Tree.of(
          "MemoryPressure", "node.kubernetes.io/memory-pressure",
          "DiskPressure", "node.kubernetes.io/disk-pressure",
          "PIDPressure", "node.kubernetes.io/pid-pressure",
          "NetworkUnavailable", "node.kubernetes.io/network-unavailable");

  /** The ranges that are stored or being written, by node. */
  private final Map<String, String> ranges = new TreeMap<>();

  private final Set<String> taken = new TreeSet<>();
  private long nextRange = FIRST_RANGE;

  @Override
  public String name() {
    return "node-controller";
  }

  @Override
  public void changed(CacheChange change, Consumer<String> enqueue) {
    if (change.kind() != ApiKind.NODE) {
      return;
    }
    Tree node = change.object();
    enqueue.accept(node.key());
    if (change.after().isEmpty()) {
      taken.remove(Objects.requireNonNullElse(ranges.remove(node.key()), ""));
      nextRange = FIRST_RANGE;
    } else if (node.has("spec.podCIDR")) {
      ranges.put(node.key(), node.text("spec.podCIDR"));
      taken.add(node.text("spec.podCIDR"));
    }
  }

  @Override
  public void sync(String key, SyncPlan plan) {
    plan.objects().find(ApiKind.NODE, key).ifPresent(node -> sync(node, plan));
  }

  private void sync(Tree old, SyncPlan plan) {
    String range = ranges.computeIfAbsent(old.key(), _ -> freeRange());
    var keys = new ArrayList<>(readinessTaint(old));
    BY_CONDITION.keys().stream()
        .filter(type -> Conditions.holds(old, type))
        .forEach(type -> keys.add(BY_CONDITION.value(type)));
    if (old.flag("spec.unschedulable")) {
      keys.add(Nodes.UNSCHEDULABLE);
    }
    Tree node =
        withTaints(old, "NoSchedule", keys, plan.nowNanos())
            .with("spec.podCIDR", range)
            .with("spec.podCIDRs", List.of(range));
    for (String label : List.of("kubernetes.io/os", "kubernetes.io/arch")) {
      if (node.labels().get(label) instanceof String value) {
        node = node.withLabel("beta." + label, value);
      }
    }
    if (!node.equals(old)) {
      plan.send(ApiRequest.update(ApiKind.NODE, node));
    }
    // A kubelet that reports itself as not ready is still responsible for its pods' status.
    if (keys.contains(Nodes.UNREACHABLE)) {
      markPods(old, plan);
    }
  }

  /**
   * Marks the pods of an unreachable node as not ready. This follows each change of the node, where
   * Kubernetes does it once, when the node stops reporting.
   */
  private static void markPods(Tree node, SyncPlan plan) {
    for (Tree pod : plan.objects().podsOn(node.name())) {
      if (Pods.isReady(pod)) {
        plan.send(
                ApiRequest.updateStatus(
                    ApiKind.POD,
                    Conditions.set(
                        pod,
                        Conditions.find(pod, "Ready").put("status", "False"),
                        plan.nowNanos())))
            .then(result ->
                Optional.of(Notice.warning(pod, "NodeNotReady", "Node is not ready"))
                    .filter(_ -> result.succeeded()));
      }
    }
  }

  private String freeRange() {
    while (!taken.add(Addresses.format(nextRange) + "/24")) {
      nextRange += 256;
    }
    return Addresses.format(nextRange) + "/24";
  }

  /** Returns the key of the taint for a node's condition Ready, if it calls for one. */
  static List<String> readinessTaint(Tree node) {
    return switch (Conditions.find(node, "Ready").text("status")) {
      case "False" -> List.of(Nodes.NOT_READY);
      case "Unknown" -> List.of(Nodes.UNREACHABLE);
      default -> List.of();
    };
  }

  private static boolean isManaged(String key, String effect) {
    return key.equals(Nodes.NOT_READY)
        || key.equals(Nodes.UNREACHABLE)
        || (effect.equals("NoSchedule")
            && (key.equals(Nodes.UNSCHEDULABLE)
                || BY_CONDITION.keys().stream().map(BY_CONDITION::value).anyMatch(key::equals)));
  }

  /** Returns a node that has exactly these of the controller's taints with an effect. */
  static Tree withTaints(Tree node, String effect, List<String> keys, long nowNanos) {
    var missing = new ArrayList<>(keys);
    var taints = new ArrayList<Tree>();
    for (Tree taint : Nodes.taints(node)) {
      if (!taint.text("effect").equals(effect)
          || !isManaged(taint.text("key"), effect)
          || missing.remove(taint.text("key"))) {
        taints.add(taint);
      }
    }
    missing.forEach(
        key -> taints.add(Nodes.taint(key, effect).put("timeAdded", Times.format(nowNanos))));
    return node.with("spec.taints", taints.isEmpty() ? null : taints);
  }
}
