package dev.swarmsim.simulator.kubernetes;

import dev.swarmsim.simulator.run.WorldChange.MachineState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Node lifecycle: a silent node becomes NotReady, is tainted, and has its pods evicted. Follows
 * {@code pkg/controller/nodelifecycle} and {@code tainteviction}.
 */
final class NodeRules {
  private static final String TIMER = "nodes";

  /** 40 to 55 s, depending on the node's last lease; measured: 46 and 52.5 s. */
  private static final long GRACE_NANOS = 53 * ModelTimers.SECOND;

  /** {@code --default-unreachable-toleration-seconds}. */
  private static final long TOLERATION_NANOS = 300 * ModelTimers.SECOND;

  private enum Status {
    SILENT,
    NOT_READY,
    TAINTED,
    EVICTED
  }

  private record Loss(Status status, long sinceNanos) {}

  private final ModelTimers timers;
  private final ComparisonLog log;
  private final ControlPlaneRules controlPlane;
  private final Map<String, EvictionZone> zones = new TreeMap<>();
  private final Map<String, EvictionZone> zoneOfNode = new TreeMap<>();

  /** Unreachable nodes, in the order in which they were lost. */
  private final Map<String, Loss> lost = new LinkedHashMap<>();

  /** Lost nodes whose containers ended with a power loss. */
  private final Set<String> poweredOff = new TreeSet<>();

  private boolean allNotReady;

  /** Whether the last update found the controller waiting for its lease. */
  private boolean controllerPending;

  private long wakeNanos = Long.MAX_VALUE;

  NodeRules(ModelTimers timers, ComparisonLog log, ControlPlaneRules controlPlane) {
    this.timers = timers;
    this.log = log;
    this.controlPlane = controlPlane;
  }

  void add(String node, String zoneName) {
    leaveZone(node);
    EvictionZone zone = zones.computeIfAbsent(zoneName, name -> new EvictionZone());
    zone.resize(1);
    zoneOfNode.put(node, zone);
    checkReachability(node);
    update();
  }

  void remove(String node) {
    leaveZone(node);
    poweredOff.remove(node);
    Loss loss = lost.remove(node);
    if (loss != null) {
      log.notice(
          subject(node),
          KubernetesPhase.EVICTED,
          node + " is deleted; pods that are still on it are replaced within about a minute");
    }
    update();
  }

  private void leaveZone(String node) {
    EvictionZone zone = zoneOfNode.remove(node);
    if (zone != null) {
      zone.resize(-1);
      zones.values().removeIf(other -> other.size() == 0);
    }
  }

  void drain(String node) {
    log.notice(
        "drain/" + node,
        KubernetesPhase.DRAINED,
        node
            + " is cordoned and its pods are evicted together, unless a disruption budget forbids"
            + " it");
    lost.computeIfPresent(node, (name, loss) -> new Loss(Status.EVICTED, timers.nowNanos()));
    update();
  }

  /** Applies a change of machines, links or the control plane. */
  void connectivityChanged() {
    zoneOfNode.keySet().forEach(this::checkReachability);
    update();
  }

  /**
   * Applies a change that took only these workers down. It has the result of {@link
   * #connectivityChanged} without reading the other nodes.
   */
  void workersLost(List<String> nodes) {
    if (controllerPending && timers.nowNanos() >= controlPlane.controllersNanos()) {
      connectivityChanged();
      return;
    }
    for (String node : nodes) {
      if (zoneOfNode.containsKey(node)) {
        checkReachability(node);
        if (controlPlane.hasQuorum()) {
          report(node, lost.get(node));
          wakeNoLaterThan(dueNanos(node));
        } else {
          reportWithoutQuorum(node, lost.get(node));
        }
      }
    }
  }

  private void checkReachability(String node) {
    MachineState state = controlPlane.state(node);
    if (state == MachineState.OFF) {
      poweredOff.add(node);
    }
    if (state != MachineState.UP || (controlPlane.hasQuorum() && !controlPlane.isReachedBy(node))) {
      lost.putIfAbsent(node, new Loss(Status.SILENT, timers.nowNanos()));
    } else if (controlPlane.hasQuorum() && lost.containsKey(node)) {
      String pods = poweredOff.remove(node) ? "its pods restart there" : "its pods stay";
      String text =
          switch (lost.remove(node).status()) {
            case SILENT -> " is back before it was noticed; " + pods;
            case NOT_READY, TAINTED -> " is Ready again and nothing is evicted; " + pods;
            case EVICTED -> " is Ready again; its old pods end, and nothing moves back";
          };
      log.notice(subject(node), KubernetesPhase.RECOVERED, node + text);
    }
  }

  private void update() {
    timers.cancel(TIMER);
    wakeNanos = Long.MAX_VALUE;
    controllerPending =
        controlPlane.hasQuorum() && timers.nowNanos() < controlPlane.controllersNanos();
    if (!controlPlane.hasQuorum()) {
      lost.forEach(this::reportWithoutQuorum);
      return;
    }
    if (!controllerPending) {
      runController();
    }
    lost.forEach(this::report);
    lost.keySet().forEach(node -> wakeNoLaterThan(dueNanos(node)));
  }

  private void wakeNoLaterThan(long dueNanos) {
    if (dueNanos < wakeNanos) {
      wakeNanos = dueNanos;
      timers.set(TIMER, dueNanos, this::update);
    }
  }

  private void runController() {
    long now = timers.nowNanos();
    move(Status.SILENT, Status.NOT_READY, node -> dueNanos(node) <= now);
    // As measured, the first taint is set before the zone counts as disrupted.
    taint();
    zones.values().forEach(zone -> zone.notReady(0));
    lost.forEach(
        (node, loss) -> {
          EvictionZone zone = zoneOfNode.get(node);
          zone.notReady(zone.notReady() + (loss.status() == Status.SILENT ? 0 : 1));
        });
    allNotReady = zones.values().stream().allMatch(zone -> zone.notReady() == zone.size());
    taint();
    move(Status.TAINTED, Status.NOT_READY, node -> allNotReady);
    move(Status.TAINTED, Status.EVICTED, node -> dueNanos(node) <= now);
  }

  private void taint() {
    move(
        Status.NOT_READY,
        Status.TAINTED,
        node -> !allNotReady && zoneOfNode.get(node).tryTaint(timers.nowNanos()));
  }

  private void move(Status from, Status to, Predicate<String> condition) {
    lost.replaceAll(
        (node, loss) ->
            loss.status() == from && condition.test(node) ? new Loss(to, timers.nowNanos()) : loss);
  }

  /** Returns when a lost node needs the controller next. A new controller restarts all timers. */
  private long dueNanos(String node) {
    Loss loss = lost.get(node);
    long since = Math.max(loss.sinceNanos(), controlPlane.controllersNanos());
    return switch (loss.status()) {
      case SILENT -> since + GRACE_NANOS;
      case NOT_READY -> {
        if (since > timers.nowNanos()) {
          yield since;
        }
        yield isEvictionStopped(node) ? Long.MAX_VALUE : zoneOfNode.get(node).nextTaintNanos();
      }
      case TAINTED -> since + TOLERATION_NANOS;
      case EVICTED -> Long.MAX_VALUE;
    };
  }

  private boolean isEvictionStopped(String node) {
    return allNotReady || zoneOfNode.get(node).isStopped();
  }

  private void report(String node, Loss loss) {
    String subject = subject(node);
    switch (loss.status()) {
      case SILENT ->
          log.enter(
              subject,
              KubernetesPhase.UNNOTICED,
              node + " still counts as Ready and gets traffic",
              "NotReady",
              dueNanos(node));
      case NOT_READY -> {
        if (isEvictionStopped(node)) {
          String cause =
              allNotReady
                  ? "all nodes"
                  : "55 % or more of the nodes" + (zones.size() > 1 ? " in its zone" : "");
          log.enter(
              subject,
              KubernetesPhase.EVICTION_STOPPED,
              node + " is NotReady, and its pods are not replaced while " + cause + " are lost");
        } else {
          log.enter(
              subject,
              KubernetesPhase.EVICTION_QUEUED,
              node + " is NotReady and waits for the eviction rate limit");
        }
      }
      case TAINTED ->
          log.enter(
              subject,
              KubernetesPhase.NOT_READY,
              node + " is NotReady",
              "new pods",
              dueNanos(node));
      case EVICTED ->
          log.enter(
              subject,
              KubernetesPhase.EVICTED,
              "new pods replace those on " + node + ", which stay Terminating");
    }
  }

  private void reportWithoutQuorum(String node, Loss loss) {
    if (controlPlane.state(node) == MachineState.UP && poweredOff.contains(node)) {
      log.enter(
          subject(node),
          KubernetesPhase.STATIC_PODS_ONLY,
          node + " has rebooted and starts only static pods");
    } else if (loss.status() != Status.EVICTED) {
      // No timer runs, and the phase of the control plane says why.
      log.leave(subject(node));
    }
  }

  private static String subject(String node) {
    return "node/" + node;
  }
}
