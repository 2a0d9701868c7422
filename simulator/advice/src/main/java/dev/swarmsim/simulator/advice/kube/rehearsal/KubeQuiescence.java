package dev.swarmsim.simulator.advice.kube.rehearsal;

import dev.swarmsim.kubernetes.control.DiskUse;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.table.AutoscalerTargets;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.PodState;
import dev.swarmsim.simulator.kube.imported.ObservedPrograms;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.kube.wire.ProcessTimers;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides when Kubernetes has finished reacting to a step. Some clusters never converge, so pending
 * pods, stuck rollouts and crash loops count as finished too.
 */
final class KubeQuiescence {
  /** Restarts of one pod since the last step that make a crash loop. */
  private static final int LOOP_RESTARTS = 3;

  private static final long QUIET_NANOS = 3 * Times.SECOND;

  /** Covers the scheduler's longest back-off of 10 s, and the volume binder's period of 15 s. */
  private static final long PENDING_NANOS = 16 * Times.SECOND;

  /**
   * Covers a new leader of the controllers, a node's grace period, and the slowest rate of taints.
   */
  private static final long DETECTION_NANOS = 3 * Times.MINUTE;

  /**
   * The longest wait for a pod's next state, beyond the time that its probes or its grace period
   * allow.
   */
  private static final long TRANSITION_NANOS = 5 * Times.MINUTE;

  /**
   * A quota stops counting a lost pod at its first recount after the grace period, within 5
   * minutes. A rejected replica set doubles its back-off, and so tries again within as long once
   * more.
   */
  private static final long QUOTA_NANOS = 12 * Times.MINUTE;

  /** A longer toleration counts as one without an end. */
  private static final long MAX_TOLERATION_NANOS = 60 * Times.MINUTE;

  /** The taints of a node that has stopped reporting. */
  static final List<Tree> LOST = List.of(Nodes.taint(Nodes.UNREACHABLE, "NoExecute"));

  private final KubeProbe probe;

  /** When each pod last made progress, by uid; not for those that are as they were imported. */
  private final Map<String, Long> progressNanos = new HashMap<>();

  private final Map<String, Integer> restarts = new HashMap<>();

  /** A pod that was in transition at the last look. Trying it first saves a search of all pods. */
  private Optional<Tree> awaited = Optional.empty();

  private final Set<String> deletedNodes = new HashSet<>();
  private long busyUntilNanos;
  private long disturbedNanos;
  private long nodesChangedNanos;

  KubeQuiescence(KubeProbe probe) {
    this.probe = probe;
  }

  /** Restarts the wait, after a step. */
  void disturb(long nowNanos) {
    disturbedNanos = nowNanos;
    nodesChangedNanos = nowNanos;
    restarts.values().removeIf(count -> count < LOOP_RESTARTS);
    busy(nowNanos, QUIET_NANOS);
  }

  private void busy(long nowNanos, long nanos) {
    busyUntilNanos = Math.max(busyUntilNanos, nowNanos + nanos);
  }

  void committed(CommittedChange change) {
    Tree before = change.before();
    Tree after = change.after();
    // Imported objects arrive with their status, and are no changes.
    if (before.isEmpty() && probe.software().leaderOf(KubeNode.CONTROLLER_MANAGER).isEmpty()) {
      return;
    }
    long now = change.timeNanos();
    switch (change.kind()) {
      case POD -> podChanged(change);
      case NODE -> {
        if (after.isEmpty()) {
          deletedNodes.add(before.name());
        }
        if (!before.tree("spec").equals(after.tree("spec"))
            || Conditions.holds(before, "Ready") != Conditions.holds(after, "Ready")) {
          nodesChangedNanos = now;
          busy(now, QUIET_NANOS);
        }
      }
      case CLAIM, VOLUME, NAMESPACE ->
          busy(now, after.isEmpty() || after.isDeleting() ? PENDING_NANOS : QUIET_NANOS);
      case VOLUME_ATTACHMENT -> {
        // A pod that has waited for its disk begins to start only now.
        DiskUse.ofAttachment(probe.objects(), after)
            .ifPresent(disk ->
                disk.podsByNode()
                    .getOrDefault(after.text("spec.nodeName"), List.of())
                    .forEach(pod -> progressNanos.put(pod.uid(), now)));
        busy(now, QUIET_NANOS);
      }

      case DEPLOYMENT, STATEFUL_SET, REPLICA_SET, REPLICATION_CONTROLLER -> {
        // An autoscaler has scaled it, and its pods are yet to come.
        if (before.number("spec.replicas") != after.number("spec.replicas")) {
          busy(now, QUIET_NANOS);
        }
      }
      default -> {
        // The other kinds matter only through their pods.
      }
    }
  }

  private void podChanged(CommittedChange change) {
    Tree pod = change.object();
    int restarted =
        change.before().isEmpty()
            ? 0
            : KubeProbe.restarts(pod) - KubeProbe.restarts(change.before());
    if (change.after().isEmpty()) {
      progressNanos.remove(pod.uid());
      restarts.remove(pod.uid());
    } else if (restarted > 0) {
      restarts.merge(pod.uid(), restarted, Integer::sum);
    }
    if (progress(change.before()).equals(progress(change.after()))
        || (loops(pod) && !pod.isDeleting())) {
      return;
    }
    KubeWorkload workload = probe.workload(pod);
    if (workload.is(ApiKind.CRON_JOB)) {
      return;
    }
    if (!change.after().isEmpty()) {
      progressNanos.put(pod.uid(), change.timeNanos());
    }
    if (pod.isDeleting()
        && !probe.isUp(Pods.node(pod))
        && !probe.objects().in(ApiKind.QUOTA, pod.namespace()).isEmpty()) {
      busy(
          change.timeNanos(),
          Times.seconds(pod.number("metadata.deletionGracePeriodSeconds")) + QUOTA_NANOS);
    }
    long minReadySeconds =
        workload
            .builtIn()
            .flatMap(kind -> probe.objects().find(kind, workload.namespace(), workload.name()))
            .map(object -> object.number("spec.minReadySeconds"))
            .orElse(0L);
    boolean waits = !probe.objects().podsOn("").isEmpty();
    busy(
        change.timeNanos(),
        Math.max(
            waits ? PENDING_NANOS : 0,
            QUIET_NANOS + Times.seconds(Pods.isReady(pod) ? minReadySeconds : 0)));
  }

  /**
   * Returns what changes when a pod gets further. A back-off that alternates with a retry does not.
   */
  private static List<Object> progress(Tree pod) {
    return List.of(
        pod.isEmpty(),
        Pods.node(pod),
        pod.isDeleting(),
        Pods.phase(pod),
        Pods.isReady(pod),
        ObservedPrograms.statuses(pod).stream().map(status -> status.flag("ready")).toList());
  }

  private boolean loops(Tree pod) {
    return restarts.getOrDefault(pod.uid(), 0) >= LOOP_RESTARTS;
  }

  boolean isReached(long nowNanos) {
    if (nowNanos < busyUntilNanos
        || probe.software().isGrowing()
        || probe.rejections().awaitsRetry(nowNanos)) {
      return false;
    }
    KubeSoftware software = probe.software();
    if (!software.commits()
        || Stream.of(KubeNode.CONTROLLER_MANAGER, KubeNode.SCHEDULER)
            .anyMatch(program -> software.leaderOf(program).isEmpty())) {
      // New leaders find work that has waited for them.
      boolean over = nowNanos - disturbedNanos >= DETECTION_NANOS;
      busy(nowNanos, over ? 0 : QUIET_NANOS);
      return over;
    }
    if (probe.objects().unsorted(ApiKind.NODE).stream()
        .anyMatch(node -> isChanging(node, nowNanos))) {
      return false;
    }
    if (nowNanos - nodesChangedNanos < DETECTION_NANOS
        && (hasOrphans()
            || probe.objects().unsorted(ApiKind.AUTOSCALER).stream().anyMatch(this::willScale))) {
      return false;
    }
    awaited =
        awaited
            .flatMap(pod -> probe.objects().find(ApiKind.POD, pod.key()))
            .filter(pod -> isInTransition(pod, nowNanos))
            .or(() ->
                probe.objects().unsorted(ApiKind.POD).stream()
                    .filter(pod -> isInTransition(pod, nowNanos))
                    .findFirst());
    return awaited.isEmpty();
  }

  /** Returns whether a deleted node has pods that will be replaced once they are collected. */
  private boolean hasOrphans() {
    return deletedNodes.stream()
        .filter(node -> probe.objects().find(ApiKind.NODE, "", node).isEmpty())
        .flatMap(node -> probe.objects().podsOn(node).stream())
        .anyMatch(pod ->
            !Pods.isFinished(pod)
                && !KubeWorkload.isMirror(pod)
                && !ApiKind.DAEMON_SET.controls(pod));
  }

  /** Returns whether an autoscaler has yet to bring its workload within its limits. */
  private boolean willScale(Tree scaler) {
    long replicas = AutoscalerTargets.workload(scaler, probe.objects()).number("spec.replicas");
    return replicas > 0
        && (replicas < scaler.number("spec.minReplicas")
            || replicas > scaler.number("spec.maxReplicas"));
  }

  /**
   * Returns whether the controllers have yet to notice a node's real state, or to evict its pods.
   */
  private boolean isChanging(Tree node, long nowNanos) {
    boolean recent = nowNanos - nodesChangedNanos < DETECTION_NANOS;
    boolean up = probe.isUp(node.name());
    if (up != Conditions.holds(node, "Ready")) {
      return recent;
    }
    List<Tree> taints =
        Nodes.taints(node).stream()
            .filter(taint -> taint.text("effect").equals("NoExecute"))
            .toList();
    if (up && taints.isEmpty()) {
      return false;
    }
    List<Tree> expected = taints.isEmpty() ? LOST : taints;
    long longestNanos =
        probe.objects().podsOn(node.name()).stream()
            .filter(Pods::isActive)
            .mapToLong(pod -> Nodes.toleratedNanos(pod, expected))
            .filter(nanos -> nanos <= MAX_TOLERATION_NANOS)
            .max()
            .orElse(-1);
    return longestNanos >= 0
        && (taints.isEmpty()
            ? recent
            : nowNanos - nodesChangedNanos < longestNanos + DETECTION_NANOS);
  }

  static boolean isEvictedFromLostNode(Tree pod) {
    return Nodes.toleratedNanos(pod, LOST) <= MAX_TOLERATION_NANOS;
  }

  private boolean isInTransition(Tree pod, long nowNanos) {
    Long changedNanos = progressNanos.get(pod.uid());
    if (Pods.isFinished(pod) || !probe.isUp(Pods.node(pod))) {
      return false;
    } else if (pod.isDeleting()) {
      long graceNanos = Times.seconds(pod.number("metadata.deletionGracePeriodSeconds"));
      return nowNanos - (changedNanos == null ? 0 : changedNanos) - QUIET_NANOS < graceNanos;
    } else if (Pods.isReady(pod)) {
      // The kubelet of a copy, or of a restarted machine, has yet to start it.
      return nowNanos - disturbedNanos < TRANSITION_NANOS
          && !KubeWorkload.isMirror(pod)
          && !probe.runs(pod);
    }
    List<DiskUse> disks = DiskUse.awaitedBy(probe.objects(), pod);
    if (!disks.isEmpty() && !probe.workload(pod).is(ApiKind.CRON_JOB)) {
      return disks.stream().noneMatch(disk -> disk.isWithheldFrom(Pods.node(pod)));
    }
    long sinceNanos =
        changedNanos != null
            ? changedNanos
            : Times.parse(Conditions.find(pod, "Ready").text("lastTransitionTime"))
                - ProcessTimers.EPOCH_NANOS;
    return nowNanos - sinceNanos - TRANSITION_NANOS
            < probesNanos(pod) + probe.unknowns().startNanos(pod).orElse(0L)
        && !hasFailed(pod)
        && !probe.workload(pod).is(ApiKind.CRON_JOB);
  }

  private boolean hasFailed(Tree pod) {
    return loops(pod)
        || PodState.waiting(pod)
            .map(status -> status.text("state.waiting.reason"))
            .filter(reason ->
                reason.equals("CrashLoopBackOff")
                    ? KubeProbe.restarts(pod) >= LOOP_RESTARTS
                    : !reason.equals("ErrImagePull"))
            .isPresent();
  }

  private static long probesNanos(Tree pod) {
    return Times.seconds(
        Pods.allContainers(pod).stream()
            .flatMap(container ->
                Stream.of(container.tree("startupProbe"), container.tree("readinessProbe")))
            .mapToLong(probe ->
                probe.number("initialDelaySeconds")
                    + probe.number("periodSeconds") * probe.number("successThreshold"))
            .sum());
  }
}
