package dev.swarmsim.simulator.advice.kube.outage;

import static dev.swarmsim.simulator.advice.kube.outage.KubeEventKind.NODE_READY;
import static dev.swarmsim.simulator.advice.kube.outage.KubeEventKind.UNCORDONED;
import static dev.swarmsim.simulator.advice.kube.outage.KubeEventKind.evidence;
import static dev.swarmsim.simulator.advice.kube.outage.KubeEventKind.kubelet;
import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.simulator.advice.outage.OutageTimeline;
import dev.swarmsim.simulator.advice.outage.RealEvent;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.KubeProgram;
import dev.swarmsim.simulator.scenario.LinkFault;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Target;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Finds the failures, returns and drains of the nodes of Kubernetes. */
final class KubeNodeCauses {

  /** The period in which a kubelet reads and reports its node. */
  static final long STATUS_NANOS = 10 * SECOND_NANOS;

  /** The controller manager's lease of 15 s, and one retry. */
  private static final long FAILOVER_NANOS = 17 * SECOND_NANOS;

  /** The events of one start of a kubelet lie within this time. */
  private static final long START_NANOS = 30 * SECOND_NANOS;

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

  /** By node, the times from which it was failing or starting, each with its end. */
  private final Map<String, NavigableMap<Long, Long>> failures = new TreeMap<>();

  private final Set<RealEvent> drained = new HashSet<>();

  KubeNodeCauses(
      ClusterFile file, List<RealEvent> all, WorkloadEvents workloads, OutageTimeline outage) {
    this.file = file;
    this.workloads = workloads;
    this.outage = outage;
    this.graceNanos =
        file.capture().version().matches("v1\\.([12]?\\d|3[01])\\..*")
            ? 40 * SECOND_NANOS
            : Nodes.GRACE_NANOS;
    for (RealEvent event : all) {
      KubeEventKind kind = KubeEventKind.of(event);
      String node =
          event.kind().startsWith("Node ")
              ? event.object()
              : kind == KubeEventKind.SCHEDULED ? event.value(0) : kubelet(event);
      if (kind == KubeEventKind.NEW_LEADER
          && event.object().equals("kube-system/kube-controller-manager")) {
        failovers.put(event.nanos(), event);
      } else if (kind == KubeEventKind.POD_DELETED) {
        deletions
            .computeIfAbsent(KubeEventKind.key(event, 0), _ -> new ArrayList<>())
            .add(event.nanos());
      } else if (file.node(node).isPresent()) {
        events.computeIfAbsent(node, _ -> new ArrayList<>()).add(event);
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

  /** Returns whether a node had failed at a time, or was still starting its pods after that. */
  boolean isFailing(String node, long nanos) {
    Map.Entry<Long, Long> last =
        failures.getOrDefault(node, Collections.emptyNavigableMap()).floorEntry(nanos);
    return last != null && nanos - START_NANOS < last.getValue();
  }

  /** Returns whether neither a controller nor a drain has stopped a pod. */
  boolean isUnexplained(RealEvent stop) {
    return isEvicted(stop) && !drained.contains(stop);
  }

  boolean knowsKubelet(RealEvent event) {
    return kubelet(event).isEmpty() || events.containsKey(kubelet(event));
  }

  private void addFailures(String node, List<RealEvent> history) {
    failures.put(node, new TreeMap<>());
    long aliveNanos = 0;
    // Up to this time, all events belong to the previous failure.
    long readyNanos = file.isUp(node) ? 0 : addReturn(node, returnAfter(history, 0), 0, false);
    for (RealEvent event : history) {
      if (KubeEventKind.NODE_REMOVED.has(event)) {
        outage.command(
            event.nanos(), List.of("delete", "node", node, "--wait=false"), event, evidence(event));
        return;
      } else if (event.nanos() > readyNanos && KubeEventKind.NODE_NOT_READY.has(event)) {
        readyNanos = addFailure(node, event, aliveNanos, returnAfter(history, event.nanos()));
      } else if (event.nanos() > readyNanos && KubeEventKind.KUBELET_STARTED.has(event)) {
        addUnnoticedRestart(node, returnAfter(history, event.nanos()), aliveNanos);
        readyNanos = event.nanos() + START_NANOS;
      }
      aliveNanos = kubelet(event).isEmpty() ? aliveNanos : event.nanos();
    }
  }

  /** Returns the events of the next return of a node; none if it has not returned. */
  private List<RealEvent> returnAfter(List<RealEvent> history, long nanos) {
    var signs = new ArrayList<RealEvent>();
    long endNanos = Long.MAX_VALUE;
    for (RealEvent event : history) {
      if (event.nanos() >= nanos
          && event.nanos() < endNanos
          && (!signs.isEmpty() || showsReturn(event))) {
        signs.add(event);
        endNanos =
            Math.min(
                endNanos, event.nanos() + (NODE_READY.has(event) ? START_NANOS : 4 * START_NANOS));
      }
    }
    return signs;
  }

  /** A node that is itself a container keeps its boot id, but loses the sandboxes of its pods. */
  private static boolean hasRebooted(List<RealEvent> signs) {

    return signs.stream()
        .anyMatch(
            event -> KubeEventKind.REBOOTED.has(event) || KubeEventKind.SANDBOX_LOST.has(event));
  }

  /** The scheduler gives a node that is not ready only the pods that tolerate that. */
  private boolean showsReturn(RealEvent event) {
    return switch (KubeEventKind.of(event)) {
      case KUBELET_STARTED, REBOOTED, NODE_READY -> true;
      case SCHEDULED ->
          isEvictable(event)
              && events.get(event.value(0)).stream()
                  .noneMatch(other ->
                      !kubelet(other).isEmpty()
                          || (KubeEventKind.NODE_NOT_READY.has(other)
                              && Math.abs(other.nanos() - event.nanos()) < STATUS_NANOS));
      default -> false;
    };
  }

  /** Ends the failure that was added last, and returns when the node was ready again. */
  private long addReturn(
      String node, List<RealEvent> signs, long failedNanos, boolean keptRunning) {
    failures.get(node).put(failedNanos, Long.MAX_VALUE);
    if (signs.isEmpty()) {
      return Long.MAX_VALUE;
    }
    // A simulated kubelet is ready at once, and a real one may take a while.
    Optional<RealEvent> ready = signs.stream().filter(NODE_READY::has).findFirst();
    RealEvent event = ready.orElse(signs.getFirst());
    if (keptRunning) {
      outage.endLastFault(event, evidence(event));
    } else if (KubeEventKind.SCHEDULED.has(event)) {
      outage.restart(
          event.nanos() - STATUS_NANOS / 2,
          node,
          event,
          evidence(event),
          "guess: the time; the node may have returned long before it got this pod");
    } else {
      outage.restart(event.nanos(), node, event, evidence(event));
    }
    ready.ifPresent(sign -> outage.effect(sign, "node(" + node + ") == ready"));
    failures.get(node).put(failedNanos, event.nanos());
    return event.nanos() + (ready.isPresent() ? SECOND_NANOS : START_NANOS);
  }

  /** Only the signs of its return show how a node has failed. Returns when it was ready again. */
  private long addFailure(String node, RealEvent event, long aliveNanos, List<RealEvent> signs) {
    // On average, the last lease was renewed 5 s before the failure, and the check comes 2.5 s
    // late.
    long failedNanos = event.nanos() - graceNanos + 2 * SECOND_NANOS;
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
    }
    failedNanos =
        Math.max(
            failedNanos,
            Math.min(aliveNanos + SECOND_NANOS, event.nanos() - graceNanos + STATUS_NANOS));

    var target = new Target.Node(node);
    boolean reported = !kubelet(event).isEmpty();
    boolean keptRunning =
        !hasRebooted(signs) && (reported || signs.stream().anyMatch(NODE_READY::has));
    Fault fault = new NodeFault.Crash(target);
    String how =
        hasRebooted(signs)
            ? "The machine was rebooted."
            : "guess: a crash; a cut cable and a stopped kubelet look the same until the node"
                + " returns";
    if (reported) {
      outage.doubt(
          node
              + " itself reported that it was not ready, as when its runtime fails; the step makes"
              + " it silent, although its real pods may have stayed ready");
    }
    if (keptRunning && (reported || signs.stream().anyMatch(KubeEventKind.KUBELET_STARTED::has))) {
      fault = new NodeFault.KillProcess(target, KubeProgram.KUBELET);
      how = "There was no reboot, so its containers kept running.";
    } else if (keptRunning) {
      fault = new LinkFault.Isolate(target, Action.Direction.BOTH);
      how =
          "guess: a cut cable, since nothing restarted; for a hung kubelet, write pause with"
              + " process: kubelet";
    }
    outage.fault(failedNanos, node, fault, event, evidence(event), timing, how);
    // A return without a reboot shows that the machine was on.
    String power = keptRunning && !signs.isEmpty() ? " and up(" + node + ")" : "";
    outage.effect(event, "node(" + node + ") == down" + power);
    return addReturn(node, signs, failedNanos, keptRunning);
  }

  /** A reboot is not noticed if it is short, or if no controller manager works meanwhile. */
  private void addUnnoticedRestart(String node, List<RealEvent> signs, long aliveNanos) {
    RealEvent start = signs.getFirst();
    long failedNanos = Math.max(aliveNanos + SECOND_NANOS, start.nanos() - graceNanos / 2);
    if (hasRebooted(signs)) {
      outage.fault(
          failedNanos,
          node,
          new NodeFault.Crash(new Target.Node(node)),
          start,
          evidence(start),
          "guess: the time. The reboot was short, or there was no quorum to record it.");
      outage.restart(start.nanos(), node, start, evidence(start));
      failures.get(node).put(failedNanos, start.nanos());
    } else {
      outage.omit("restarts of kubelets", node);
    }
  }

  private void addDrains(String node, List<RealEvent> all) {
    // A kubelet that starts on a cordoned node reports both states within a second.
    List<RealEvent> cordons = all.stream().filter(KubeEventKind.CORDONED::has).toList();
    var history = new ArrayList<>(all);
    history.removeIf(event ->
        UNCORDONED.has(event)
            && cordons.stream()
                .anyMatch(cordon -> Math.abs(cordon.nanos() - event.nanos()) < 2 * SECOND_NANOS));
    boolean cordoned = file.node(node).orElseThrow().flag("spec.unschedulable");
    for (RealEvent event : history) {
      // A kubelet reports a cordon again after each start.
      if (KubeEventKind.of(event) == (cordoned ? UNCORDONED : KubeEventKind.CORDONED)) {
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
      if (kind == UNCORDONED && event.nanos() > cordon.nanos()) {
        endNanos = event.nanos();
        break;
      } else if (kind == KubeEventKind.STOPPED
          && event.nanos() > cordon.nanos() - STATUS_NANOS - SECOND_NANOS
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
    drained.addAll(evictions);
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
      if (!stateful || stops(nanos, stop)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether a deletion has stopped a pod. A stateful set also deletes one that has ended.
   */
  static boolean stops(long deletionNanos, RealEvent stop) {
    return deletionNanos < stop.nanos() + SECOND_NANOS / 20
        && stop.nanos() - deletionNanos < STATUS_NANOS;
  }
}
