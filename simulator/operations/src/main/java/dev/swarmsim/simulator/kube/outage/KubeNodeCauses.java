package dev.swarmsim.simulator.kube.outage;

import static dev.swarmsim.simulator.kube.outage.KubeEventKind.evidence;

import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.outage.OutageTimeline;
import dev.swarmsim.simulator.outage.RealEvent;
import dev.swarmsim.simulator.text.Prose;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Finds the failures, returns and drains of the nodes of Kubernetes. */
final class KubeNodeCauses {
  private static final long SECOND = RealEvent.SECOND;

  /** The period in which a kubelet reads and reports its node. */
  static final long STATUS_NANOS = 10 * SECOND;

  /** The controller manager's lease of 15 s, and one retry. */
  private static final long FAILOVER_NANOS = 17 * SECOND;

  /** The events of one start of a kubelet lie within this time. */
  private static final long START_NANOS = 30 * SECOND;

  private final ClusterFile file;
  private final WorkloadEvents workloads;
  private final OutageTimeline outage;

  /** The default of {@code --node-monitor-grace-period}. */
  private final long graceNanos;

  /** By node, its own events and those of its pods. */
  private final Map<String, List<RealEvent>> events = new TreeMap<>();

  /** By pod, the times at which its controller has deleted it. */
  private final Map<String, List<Long>> deletions = new TreeMap<>();

  private final NavigableMap<Long, RealEvent> failovers = new TreeMap<>();

  KubeNodeCauses(
      ClusterFile file, List<RealEvent> all, WorkloadEvents workloads, OutageTimeline outage) {
    this.file = file;
    this.workloads = workloads;
    this.outage = outage;
    this.graceNanos =
        file.capture().version().matches("v1\\.([12]?\\d|3[01])\\..*")
            ? 40 * SECOND
            : Nodes.GRACE_NANOS;
    for (RealEvent event : all) {
      KubeEventKind kind = KubeEventKind.of(event);
      String node =
          event.kind().startsWith("Node ")
              ? event.object()
              : kind == KubeEventKind.SCHEDULED ? event.value(0) : KubeEventKind.kubelet(event);
      if (kind == KubeEventKind.NEW_LEADER
          && event.object().equals("kube-system/kube-controller-manager")) {
        failovers.put(event.nanos(), event);
      } else if (kind == KubeEventKind.POD_DELETED) {
        deletions
            .computeIfAbsent(KubeEventKind.key(event, 0), pod -> new ArrayList<>())
            .add(event.nanos());
      } else if (file.node(node).isPresent()) {
        events.computeIfAbsent(node, name -> new ArrayList<>()).add(event);
      } else if (!node.isEmpty()) {
        outage.omit("nodes that are not in the import", node);
      }
    }
  }

  void addAll() {
    events.forEach(this::addFailures);
    events.forEach(this::addDrains);
    if (!failovers.isEmpty()) {
      outage.note(
          "note: another controller manager took over at %s. If the quorum was lost before that, events are missing."
              .formatted(Prose.list(failovers.keySet().stream().map(RealEvent::date).toList())));
    }
  }

  private void addFailures(String node, List<RealEvent> history) {
    boolean up = file.isUp(node);
    boolean ready = up;
    long startedNanos = 0;
    long aliveNanos = 0;
    for (RealEvent event : history) {
      KubeEventKind kind = KubeEventKind.of(event);
      boolean ofKubelet = !KubeEventKind.kubelet(event).isEmpty();
      boolean starting = event.nanos() - startedNanos < START_NANOS;
      if (kind == KubeEventKind.NODE_NOT_READY && ready && !starting) {
        addFailure(node, event, aliveNanos);
        up = false;
        ready = false;
      } else if (!up && showsReturn(event)) {
        addReturn(node, event);
        up = true;
        startedNanos = event.nanos();
      } else if (kind == KubeEventKind.KUBELET_STARTED) {
        startedNanos = event.nanos();
        addUnnoticedRestart(node, history, event, aliveNanos);
      } else if (kind == KubeEventKind.NODE_REMOVED) {
        outage.command(
            event.nanos(), List.of("delete", "node", node, "--wait=false"), event, evidence(event));
        return;
      }
      if (kind == KubeEventKind.NODE_READY && !ready) {
        outage.effect(event, "node(" + node + ") == ready");
      }
      ready |=
          up
              && (kind == KubeEventKind.NODE_READY || !ofKubelet || !starting)
              && kind != KubeEventKind.KUBELET_STARTED;
      aliveNanos = ofKubelet ? event.nanos() : aliveNanos;
    }
  }

  /** The scheduler gives a node that is not ready only the pods that tolerate that. */
  private boolean showsReturn(RealEvent event) {
    return switch (KubeEventKind.of(event)) {
      case KUBELET_STARTED, REBOOTED, NODE_READY -> true;
      case SCHEDULED ->
          isEvictable(event)
              && events.get(event.value(0)).stream()
                  .noneMatch(
                      other ->
                          !KubeEventKind.kubelet(other).isEmpty()
                              || (KubeEventKind.of(other) == KubeEventKind.NODE_NOT_READY
                                  && Math.abs(other.nanos() - event.nanos()) < STATUS_NANOS));
      default -> false;
    };
  }

  private void addReturn(String node, RealEvent event) {
    if (KubeEventKind.of(event) == KubeEventKind.SCHEDULED) {
      outage.restart(
          event.nanos() - STATUS_NANOS / 2,
          node,
          event,
          evidence(event),
          "guess: the time; the node may have returned long before it got this pod");
    } else {
      outage.restart(event.nanos(), node, event, evidence(event));
    }
  }

  private void addFailure(String node, RealEvent event, long aliveNanos) {
    if (!KubeEventKind.kubelet(event).isEmpty()) {
      outage.crash(
          event.nanos(),
          node,
          event,
          evidence(event),
          "The kubelet itself has reported that, as it does when its runtime fails or its machine"
              + " shuts down.");
      return;
    }
    // On average, the last lease was renewed 5 s before the failure, and the check comes 2.5 s
    // late.
    long failedNanos = event.nanos() - graceNanos + 2 * SECOND;
    String timing =
        "Kubernetes notices a silent node after about "
            + Prose.duration(event.nanos() - failedNanos)
            + ".";
    Long failoverNanos = failovers.floorKey(event.nanos());
    if (failoverNanos != null
        && event.nanos() - failoverNanos < graceNanos + STATUS_NANOS * 3 / 4) {
      // A new controller manager begins the grace period of every node again.
      failedNanos = failoverNanos - FAILOVER_NANOS;
      timing =
          "guess: the time. It was silent since another controller manager took over at "
              + RealEvent.date(failoverNanos)
              + ".";
      outage.use(failovers.get(failoverNanos));
    }
    outage.crash(
        Math.max(
            failedNanos, Math.min(aliveNanos + SECOND, event.nanos() - graceNanos + STATUS_NANOS)),
        node,
        event,
        evidence(event),
        timing);
    outage.effect(event, "node(" + node + ") == down");
  }

  /** A reboot is not noticed if it is short, or if no controller manager works meanwhile. */
  private void addUnnoticedRestart(
      String node, List<RealEvent> history, RealEvent start, long aliveNanos) {
    for (RealEvent event : history) {
      if (KubeEventKind.of(event) == KubeEventKind.REBOOTED
          && event.nanos() >= start.nanos()
          && event.nanos() - start.nanos() < 4 * START_NANOS) {
        outage.crash(
            Math.max(aliveNanos + SECOND, start.nanos() - graceNanos + STATUS_NANOS),
            node,
            event,
            evidence(event),
            "guess: the time. The failure was short, or there was no quorum to record it.");
        outage.restart(start.nanos(), node, start, evidence(start));
        return;
      }
    }
    outage.omit("restarts of kubelets", node);
  }

  private void addDrains(String node, List<RealEvent> history) {
    boolean cordoned = file.node(node).orElseThrow().flag("spec.unschedulable");
    for (RealEvent event : history) {
      // A kubelet reports a cordon again after each start.
      if (KubeEventKind.of(event)
          == (cordoned ? KubeEventKind.UNCORDONED : KubeEventKind.CORDONED)) {
        cordoned = !cordoned;
        if (cordoned) {
          addCordon(node, history, event);
        } else {
          outage.command(
              event.nanos() - STATUS_NANOS / 2, List.of("uncordon", node), event, evidence(event));
        }
      }
    }
  }

  /** An eviction has no event of its own: a pod stops, and its controller has not deleted it. */
  private void addCordon(String node, List<RealEvent> history, RealEvent cordon) {
    long endNanos = Long.MAX_VALUE;
    var evictions = new ArrayList<RealEvent>();
    for (RealEvent event : history) {
      KubeEventKind kind = KubeEventKind.of(event);
      if (kind == KubeEventKind.UNCORDONED && event.nanos() > cordon.nanos()) {
        endNanos = event.nanos();
        break;
      } else if (kind == KubeEventKind.STOPPED
          && event.nanos() > cordon.nanos() - STATUS_NANOS - SECOND
          && isEvicted(event)) {
        evictions.add(event);
      }
    }
    if (evictions.isEmpty() || evictions.getFirst().nanos() > cordon.nanos() + STATUS_NANOS) {
      outage.command(
          cordon.nanos() - STATUS_NANOS / 2,
          List.of("cordon", node),
          cordon,
          evidence(cordon),
          "guess: no drain, because no pod was evicted then");
    }
    if (evictions.isEmpty()) {
      return;
    }

    long atNanos = evictions.getFirst().nanos();
    var words =
        new ArrayList<>(
            List.of("drain", node, "--ignore-daemonsets", "--delete-emptydir-data", "--force"));
    if (endNanos != Long.MAX_VALUE) {
      words.add("--timeout=" + Math.max(1, Prose.seconds(endNanos - atNanos)) + "s");
    }
    outage.attempt(
        atNanos,
        words,
        cordon,
        evidence(cordon),
        RealEvent.date(atNanos) + " " + evidence(evictions.getFirst()));
    var lastEvictions = new TreeMap<String, RealEvent>();
    evictions.forEach(
        event -> lastEvictions.put(workloads.ownerOf(event).orElseThrow().key(), event));
    lastEvictions.forEach(
        (workload, event) -> outage.counts().evicted(event.nanos() + 1, workload, node));
  }

  private boolean isEvictable(RealEvent ofPod) {
    return workloads
        .ownerOf(ofPod)
        .filter(workload -> !workload.text("kind").equals("DaemonSet"))
        .isPresent();
  }

  private boolean isEvicted(RealEvent stop) {
    if (!isEvictable(stop)) {
      return false;
    }
    boolean stateful = workloads.ownerOf(stop).orElseThrow().text("kind").equals("StatefulSet");
    for (long nanos : deletions.getOrDefault(stop.object(), List.of())) {
      // A stateful set uses the name of a pod again.
      if (!stateful || PodReplacement.causes(nanos, stop)) {
        return false;
      }
    }
    return true;
  }
}
