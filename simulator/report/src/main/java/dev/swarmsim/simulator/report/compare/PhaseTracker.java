package dev.swarmsim.simulator.report.compare;

import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.table.PodSummary;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.PodState;
import dev.swarmsim.simulator.kube.explain.NodeOutlook;
import dev.swarmsim.simulator.kube.explain.PlaneOutlook;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.runner.meter.Period;
import dev.swarmsim.simulator.runner.meter.PeriodLog;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names the phase that each part of a Kubernetes cluster is in, and keeps a bounded history of
 * them.
 */
final class PhaseTracker {

  static final int MAX_ENDED_SPANS = 1_000;

  private static final String PLANE = "control-plane";

  /** How long a recovery or a restart stays a phase. */
  private static final long NOTICE_NANOS = 15 * Times.SECOND;

  /** The phases that end by themselves without a known time. */
  private static final Set<KubernetesPhase> PASSING =
      Set.of(
          KubernetesPhase.ETCD_ELECTION,
          KubernetesPhase.CONTROLLER_ELECTION,
          KubernetesPhase.EVICTION_QUEUED,
          KubernetesPhase.ROLLOUT,
          KubernetesPhase.RECOVERED);

  private final KubeSoftware cluster;
  private final SideRows timeline;
  private final ArrayDeque<Period<PartPhase>> ended = new ArrayDeque<>();
  private final PeriodLog<PartPhase> log =
      new PeriodLog<>(part -> List.of(part.subject(), part.text()), this::addEnded);

  /** The phases of the last poll and of the present one, by subject. */
  private Map<String, PartPhase> previous = Map.of();

  private Map<String, PartPhase> found = Map.of();

  /** The restarts of each workload's pods at the last poll; looked up only. */
  private final Map<String, Long> restarts = new HashMap<>();

  /** The deployments whose rollout is not complete; looked up only. */
  private final Set<String> rolling = new HashSet<>();

  private long spansFromNanos;

  PhaseTracker(KubeSoftware cluster, SideRows timeline) {
    this.cluster = cluster;
    this.timeline = timeline;
  }

  /** Reads the cluster, and starts and ends phases. */
  void poll() {
    long now = cluster.nowNanos();
    previous = found;
    found = new TreeMap<>();
    controlPlane();
    cluster.objects().all(ApiKind.NODE).forEach(this::node);
    cluster.objects().all(ApiKind.DEPLOYMENT).forEach(this::rollout);
    cluster.objects().all(ApiKind.POD).stream()
        .filter(Pods::isActive)
        .collect(Collectors.groupingBy(PodHost::workload, TreeMap::new, Collectors.toList()))
        .forEach(this::pods);
    for (Period<PartPhase> span : log.lasting()) {
      String subject = span.value().subject();
      if (was(subject, KubernetesPhase.RECOVERED, KubernetesPhase.RESTARTED)
          && now - span.fromNanos() < NOTICE_NANOS) {
        found.putIfAbsent(subject, span.value());
      }
    }
    for (PartPhase part : found.values()) {
      // The timeline reports leaders and the quorum itself.
      if (log.find(part).isEmpty() && part.phase().severity() != KubernetesPhase.Severity.OUTAGE) {
        timeline.event(now, part.text());
      }
    }
    log.setAll(found.values(), now);
  }

  /** Returns whether any part was in a phase at the last poll, which time alone may end. */
  boolean hasAny() {
    return !found.isEmpty();
  }

  private void addEnded(Period<PartPhase> span) {
    ended.add(span);
    if (ended.size() > MAX_ENDED_SPANS) {
      spansFromNanos = ended.remove().toNanos();
    }
  }

  private void find(String subject, KubernetesPhase phase, String text) {
    find(subject, phase, text, "", OptionalLong.empty());
  }

  private void find(
      String subject, KubernetesPhase phase, String text, String next, OptionalLong nextNanos) {
    found.put(
        subject,
        new PartPhase(
            subject,
            phase,
            text,
            nextNanos.stream().mapToObj(nanos -> new PartPhase.Next(next, nanos)).findFirst()));
  }

  private boolean was(String subject, KubernetesPhase... phases) {
    return previous.containsKey(subject) && List.of(phases).contains(previous.get(subject).phase());
  }

  private void controlPlane() {
    var plane = new PlaneOutlook(cluster);
    int members = cluster.facts().managersReachable();
    if (!plane.hasQuorum()) {
      find(PLANE, KubernetesPhase.NO_QUORUM, "etcd has no quorum; running containers keep running");
    } else if (!plane.commits() && plane.blockage().isEmpty()) {
      find(PLANE, KubernetesPhase.ETCD_ELECTION, "etcd elects a leader");
    } else if (!plane.acts(KubeNode.CONTROLLER_MANAGER) || !plane.acts(KubeNode.SCHEDULER)) {
      find(
          PLANE,
          KubernetesPhase.CONTROLLER_ELECTION,
          "the controllers or the scheduler wait for their lease");
    } else if (was(PLANE, KubernetesPhase.CONTROLLER_ELECTION, KubernetesPhase.NO_QUORUM)) {
      find(PLANE, KubernetesPhase.RECOVERED, "controllers and scheduler work again");
    } else if (members < cluster.controlPlanes().size()) {
      find(
          PLANE,
          KubernetesPhase.MEMBER_LOST,
          "etcd works with %s of %s members".formatted(members, cluster.controlPlanes().size()));
    }
  }

  private void node(Tree node) {
    NodeOutlook outlook = NodeOutlook.of(cluster, node);
    String name = node.name();
    String subject = "node/" + name;
    Collection<Tree> pods = cluster.objects().podsOn(name);
    switch (outlook.phase()) {
      case UNNOTICED ->
          find(
              subject,
              KubernetesPhase.UNNOTICED,
              name + " still counts as Ready",
              "NotReady",
              outlook.nextNanos());
      case QUEUED -> find(subject, KubernetesPhase.EVICTION_QUEUED, name + " is NotReady");
      case SPARED ->
          find(
              subject,
              KubernetesPhase.EVICTION_STOPPED,
              name + " is NotReady; too many are, so nothing is evicted");
      case TAINTED ->
          find(
              subject,
              KubernetesPhase.NOT_READY,
              name + " is NotReady",
              "new pods",
              outlook.nextNanos());
      case EVICTED ->
          find(
              subject,
              KubernetesPhase.EVICTED,
              pods.stream().anyMatch(Tree::isDeleting)
                  ? "new pods replace those on %s, which stay Terminating".formatted(name)
                  : name + " is NotReady");
      case HEALTHY -> {
        if (!new PlaneOutlook(cluster).hasQuorum()
            && cluster.node(name).host().sandboxes().isEmpty()
            && pods.stream().anyMatch(Pods::isReady)) {
          find(
              subject,
              KubernetesPhase.STATIC_PODS_ONLY,
              name + " is back, and cannot learn its pods");
        } else if (was(
            subject,
            KubernetesPhase.EVICTION_QUEUED,
            KubernetesPhase.EVICTION_STOPPED,
            KubernetesPhase.NOT_READY,
            KubernetesPhase.EVICTED)) {
          find(subject, KubernetesPhase.RECOVERED, name + " is Ready again");
        } else if (node.flag("spec.unschedulable") && pods.stream().anyMatch(Tree::isDeleting)) {
          find(subject, KubernetesPhase.DRAINED, "the pods of %s are evicted".formatted(name));
        }
      }
    }
  }

  private void rollout(Tree deployment) {
    String subject = "rollout/" + deployment.name();
    String rollout = "the rollout of " + deployment.name();
    Tree progress = Conditions.find(deployment, "Progressing");
    if (!progress.text("reason").equals("NewReplicaSetAvailable")) {
      if (cluster.objects().ownedBy(ApiKind.REPLICA_SET, deployment.uid()).size() > 1) {
        rolling.add(subject);
      }
    } else if (rolling.remove(subject)) {
      timeline.event(cluster.nowNanos(), rollout + " is complete");
    }
    if (deployment.number("status.updatedReplicas") >= deployment.number("status.replicas")) {
      return;
    }
    boolean failing =
        cluster.objects().ownedBy(ApiKind.REPLICA_SET, deployment.uid()).stream()
            .flatMap(set -> cluster.objects().ownedBy(ApiKind.POD, set.uid()).stream())
            .flatMap(pod -> PodState.of(pod).stream())
            .anyMatch(state ->
                state.word() == PodState.Word.WAITING
                    || (state.word() == PodState.Word.PENDING && state.isNotable()));
    if (progress.text("reason").equals("ProgressDeadlineExceeded")) {
      find(
          subject,
          KubernetesPhase.ROLLOUT_TIMED_OUT,
          rollout + " is reported as failed, and not rolled back");
    } else if (failing) {
      find(
          subject,
          KubernetesPhase.ROLLOUT_STUCK,
          rollout + " is stuck",
          "deadline",
          OptionalLong.of(deadlineNanos(deployment)));
    } else {
      find(subject, KubernetesPhase.ROLLOUT, rollout + " is under way");
    }
  }

  private static long deadlineNanos(Tree deployment) {
    return PlaneOutlook.virtualNanos(
            Conditions.find(deployment, "Progressing").text("lastUpdateTime"))
        + Times.seconds(deployment.number("spec.progressDeadlineSeconds"));
  }

  private void pods(String workload, List<Tree> pods) {
    String subject = "pod/" + workload;
    List<PodState> states = pods.stream().flatMap(pod -> PodState.of(pod).stream()).toList();
    long restarted = pods.stream().mapToLong(pod -> PodSummary.of(pod).restarts()).sum();
    Long before = restarts.put(workload, restarted);
    if (states.stream().anyMatch(state -> state.detail().equals("CrashLoopBackOff"))) {
      find(subject, KubernetesPhase.CRASH_LOOP, workload + " is in CrashLoopBackOff");
    } else if (states.stream()
        .anyMatch(
            state -> state.word() == PodState.Word.WAITING && state.detail().contains("Image"))) {
      find(
          "image/" + workload,
          KubernetesPhase.IMAGE_BACK_OFF,
          workload + " cannot pull its image, and backs off");
    } else if (states.stream()
        .anyMatch(state -> state.word() == PodState.Word.PENDING && state.isNotable())) {
      find(
          "scheduling/" + workload,
          KubernetesPhase.PENDING,
          "a pod of %s is Pending".formatted(workload));
    } else if (before != null && restarted > before) {
      find(
          subject,
          KubernetesPhase.RESTARTED,
          "a container of %s is restarted in its pod".formatted(workload));
    }
  }

  /** Returns whether no phase is about to end or to change. */
  boolean isSettled() {
    return found.values().stream()
        .noneMatch(part -> part.next().isPresent() || PASSING.contains(part.phase()));
  }

  List<Period<PartPhase>> spans() {
    return Stream.concat(ended.stream(), log.lasting().stream())
        .sorted(Comparator.comparingLong(Period::fromNanos))
        .toList();
  }

  /** Returns the time from which no span is missing. */
  long spansFromNanos() {
    return spansFromNanos;
  }
}
