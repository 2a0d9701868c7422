package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.Notice;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Notices silent nodes, and gives them the taint that evicts their pods.
 *
 * <p>Every 5 s it looks whether a node's lease or status has changed in the last 50 s, on its own
 * clock. A zone taints one node in 10 s. If 55 % of a zone's nodes and more than two are not ready,
 * it taints none, or in a zone of more than 50 nodes one in 100 s. If no node at all is ready, the
 * fault is probably here: the taints are removed, and afterwards each node has 50 s again.
 */
final class NodeMonitor implements Controller {
  private static final long PERIOD_NANOS = 5 * Times.SECOND;
  private static final long STARTUP_GRACE_NANOS = Times.MINUTE;

  private static final long NEVER = 0;

  /** A lease is renewed every 10.4 s at the latest, and seen at the next look. */
  private static final long OVERDUE_NANOS = 16 * Times.SECOND;

  private static final List<String> CONDITIONS =
      List.of("Ready", "MemoryPressure", "DiskPressure", "PIDPressure");

  private record Heartbeat(String value, long seenNanos) {}

  /** The rate at which a zone's nodes are tainted. */
  private static final class Pace {
    private long intervalNanos = Nodes.TAINT_INTERVAL_NANOS;
    private long nextNanos;

    boolean allows(long nowNanos) {
      return intervalNanos != NEVER && nowNanos >= nextNanos;
    }

    /** Unless a taint was due, the first one at a new rate waits for a whole interval. */
    void set(long interval, long nowNanos) {
      if (interval != intervalNanos && !allows(nowNanos)) {
        nextNanos = nowNanos + interval;
      }
      intervalNanos = interval;
    }
  }

  private final Map<String, Heartbeat> heartbeats = new LinkedHashMap<>();
  private final Map<String, Pace> paces = new TreeMap<>();
  private long nextLookNanos;
  private boolean started;
  private boolean allLost;

  @Override
  public String name() {
    return "node-controller";
  }

  @Override
  public void changed(CacheChange change, Consumer<String> enqueue) {
    if (change.kind() == ApiKind.NODE && change.after().isEmpty()) {
      heartbeats.remove(change.before().uid());
    } else if (change.kind() == ApiKind.NODE
        && (!started
            || (!change.before().isEmpty()
                && !readiness(change.before()).equals(readiness(change.after()))))) {
      started = true;
      enqueue.accept("");
    }
  }

  @Override
  public void sync(String key, SyncPlan plan) {
    Collection<Tree> nodes = plan.objects().all(ApiKind.NODE);
    long now = plan.routineNanos();
    plan.examined(nodes.size());
    if (now >= nextLookNanos) {
      nextLookNanos = now + PERIOD_NANOS;
      nodes.forEach(node -> look(node, plan));
    }
    // Zones are judged only when the cache has the results of a look.
    if (!plan.steps().isEmpty()) {
      plan.againAfter(0);
      return;
    }
    boolean steady = nodes.stream().noneMatch(node -> isFallingSilent(node, now));
    plan.pollAfter(nextLookNanos - now, () -> steady);
    boolean wereLost = allLost;
    allLost =
        nodes.stream().anyMatch(Nodes::countsForZone)
            && nodes.stream().noneMatch(node -> Nodes.countsForZone(node) && isReady(node));
    if (wereLost && !allLost) {
      heartbeats.replaceAll((_, last) -> new Heartbeat(last.value(), now));
    }
    var zones = new TreeMap<String, List<Tree>>();
    nodes.forEach(
        node -> zones.computeIfAbsent(Nodes.zone(node), _ -> new ArrayList<>()).add(node));
    paces.keySet().retainAll(zones.keySet());
    zones.forEach((zone, members) -> {
      Pace pace = paces.computeIfAbsent(zone, _ -> new Pace());
      pace.set(allLost ? NEVER : intervalNanos(members), plan.monotonicNanos());
      members.forEach(node -> taint(node, pace, plan));
    });
  }

  private boolean isFallingSilent(Tree node, long nowNanos) {
    Heartbeat last = heartbeats.get(node.uid());
    return (last == null || nowNanos - last.seenNanos() > OVERDUE_NANOS)
        && !readiness(node).equals("Unknown");
  }

  private static String readiness(Tree node) {
    return Conditions.find(node, "Ready").text("status");
  }

  private static boolean isReady(Tree node) {
    return Conditions.holds(node, "Ready");
  }

  private static Tree untainted(Tree node) {
    return NodeSetup.withTaints(node, "NoExecute", List.of(), 0);
  }

  private void look(Tree node, SyncPlan plan) {
    Tree ready = Conditions.find(node, "Ready");
    String value =
        ready.text("lastHeartbeatTime")
            + plan.objects()
                .find(ApiKind.LEASE, "kube-node-lease", node.name())
                .orElse(Tree.EMPTY)
                .text("spec.renewTime");
    Heartbeat last = heartbeats.get(node.uid());
    if (last == null) {
      register(node, plan);
    }
    if (last == null || !last.value().equals(value)) {
      heartbeats.put(node.uid(), new Heartbeat(value, plan.routineNanos()));
    } else if (plan.routineNanos() - last.seenNanos()
            >= (ready.isEmpty() ? STARTUP_GRACE_NANOS : Nodes.GRACE_NANOS)
        && !readiness(node).equals("Unknown")) {
      SyncPlan.Step step = plan.send(ApiRequest.updateStatus(ApiKind.NODE, silent(node, plan)));
      if (isReady(node)) {
        step.reports(
            node, "NodeNotReady", "Node %s status is now: NodeNotReady".formatted(node.name()));
      }
    }
  }

  /** A new leader removes the taints of its predecessor, and judges each zone again. */
  private static void register(Tree node, SyncPlan plan) {
    plan.report(
        Notice.normal(
            node,
            "RegisteredNode",
            "Node %s event: Registered Node %1$s in Controller".formatted(node.name())));
    if (!untainted(node).equals(node)) {
      plan.send(ApiRequest.update(ApiKind.NODE, untainted(node)));
    }
  }

  private static Tree silent(Tree node, SyncPlan plan) {
    Tree silent = node;
    for (String type : CONDITIONS) {
      Tree old = Conditions.find(node, type);
      Tree unknown =
          old.isEmpty()
              ? Conditions.of(
                      type,
                      "Unknown",
                      "NodeStatusNeverUpdated",
                      "Kubelet never posted node status.")
                  .put("lastHeartbeatTime", node.at("metadata.creationTimestamp"))
              : old.putAll(
                  Conditions.of(
                      type,
                      "Unknown",
                      "NodeStatusUnknown",
                      "Kubelet stopped posting node status."));
      silent = Conditions.set(silent, unknown, plan.nowNanos());
    }
    return silent;
  }

  private static long intervalNanos(List<Tree> zone) {
    List<Tree> counted = zone.stream().filter(Nodes::countsForZone).toList();
    if (!Nodes.isDisrupted(
        counted.stream().filter(node -> !isReady(node)).count(), counted.size())) {
      return Nodes.TAINT_INTERVAL_NANOS;
    }
    return counted.size() > Nodes.LARGE_ZONE ? 10 * Nodes.TAINT_INTERVAL_NANOS : NEVER;
  }

  private void taint(Tree node, Pace pace, SyncPlan plan) {
    Tree changed =
        NodeSetup.withTaints(
            node,
            "NoExecute",
            allLost ? List.of() : NodeSetup.readinessTaint(node),
            plan.nowNanos());
    long now = plan.monotonicNanos();
    if (changed.equals(node)) {
      return;
    }
    if (!untainted(node).equals(node)) {
      // Removing a taint, or exchanging it for the other one, has no limit.
      plan.send(ApiRequest.update(ApiKind.NODE, changed));
    } else if (pace.allows(now)) {
      pace.nextNanos = now + pace.intervalNanos;
      // An update that conflicts does not use up the zone's turn.
      plan.send(ApiRequest.update(ApiKind.NODE, changed))
          .next(result -> pace.nextNanos = result.succeeded() ? pace.nextNanos : now);
    } else if (pace.intervalNanos != NEVER) {
      plan.againAfter(pace.nextNanos - now);
    }
  }
}
