package dev.swarmsim.simulator.kube.explain;

import dev.swarmsim.kubernetes.controller.PodRevisions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.container.host.StandaloneContainer;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.run.reason.Diagnosis;
import dev.swarmsim.simulator.scenario.expression.WorkloadName;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the latest release of a workload has changed, and whether its effects are still to come. */
record RolloutOutlook(KubeSoftware cluster, String workload) {
  /** A container counts as stuck if it is not ready this long after its settings allow it. */
  private static final long PATIENCE_NANOS = 30 * Times.SECOND;

  private static final String REVISION = "deployment.kubernetes.io/revision";

  /** Returns the objects with the workload's name that have a pod or job template. */
  List<Tree> owners() {
    WorkloadName name = WorkloadName.of(workload);
    return KubeSubjects.KINDS.stream()
        .flatMap(kind -> cluster.objects().all(kind).stream())
        .filter(one -> one.name().equals(name.name()) && name.appliesTo(one.namespace()))
        .filter(one -> one.has("spec.template") || one.has("spec.jobTemplate"))
        .toList();
  }

  private List<Tree> pods() {
    return new KubeSubjects(cluster).podsNamed(workload).filter(Pods::isActive).toList();
  }

  /** Returns whether a new pod is still starting, or has just been ready while old ones remain. */
  boolean isUnderWay() {
    List<Tree> pods = pods();
    long current =
        pods.stream().filter(pod -> PodRevisions.isCurrent(pod, cluster.objects())).count();
    boolean mixed = current > 0 && current < pods.size();
    long minReadySeconds =
        owners().stream().mapToLong(one -> one.number("spec.minReadySeconds")).max().orElse(0);
    for (Tree pod : pods) {
      if (isCreatingContainers(pod)) {
        return true;
      }
      long waitNanos = PATIENCE_NANOS + Times.seconds(minReadySeconds + probeSeconds(pod));
      if ((mixed || !Pods.isReady(pod))
          && firstContainers(pod).anyMatch(one -> one.nanosSinceWarm() < waitNanos)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a scheduled pod is Pending only because pulls and starts take time, and not
   * because of an error or a missing volume.
   */
  private boolean isCreatingContainers(Tree pod) {
    return Pods.phase(pod).equals("Pending")
        && !Pods.node(pod).isEmpty()
        && new PodDiagnosis(cluster, 0).ofPod(pod).isEmpty();
  }

  private static long probeSeconds(Tree pod) {
    long seconds = 0;
    for (Tree container : Pods.lastingContainers(pod).toList()) {
      long own = 0;
      for (String probe : List.of("startupProbe", "readinessProbe")) {
        Tree settings = container.tree(probe);
        own +=
            settings.number("initialDelaySeconds")
                + settings.number("periodSeconds") * settings.number("successThreshold");
      }
      seconds = Math.max(seconds, own);
    }
    return seconds;
  }

  boolean awaitsFailure(long withinNanos) {
    if (new KubeSubjects(cluster).podsNamed(workload).anyMatch(this::isInGracePeriod)) {
      return true;
    }
    boolean released = latestRelease().isPresent();
    for (Tree pod : pods()) {
      if (isEvictedBy(pod, cluster.nowNanos() + withinNanos)) {
        return true;
      }
      boolean noticed =
          has(pod, "livenessProbe") || (Pods.isReady(pod) && has(pod, "readinessProbe"));
      // The command of an init container is meant to end.
      boolean byCommand = released || Pods.phase(pod).equals("Pending");
      for (ContainerLifecycle one : firstContainers(pod).toList()) {
        if (one.willExit(withinNanos, byCommand)
            || (noticed && one.willTurnUnhealthy(withinNanos))
            || one.stopCause().isPresent()
            || one.ageNanos() < Times.seconds(trialSeconds(pod))) {
          return true;
        }
      }
    }
    return false;
  }

  /** {@code deletionTimestamp} is the end of the grace period, rounded down to a second. */
  private boolean isInGracePeriod(Tree pod) {
    return pod.isDeleting()
        && cluster.nowNanos()
            <= PlaneOutlook.virtualNanos(pod.text("metadata.deletionTimestamp")) + 2 * Times.SECOND
        && new PodDiagnosis(cluster, 0).runs(pod);
  }

  private static boolean has(Tree pod, String probe) {
    return Pods.lastingContainers(pod).anyMatch(one -> one.has(probe));
  }

  /**
   * Returns whether a taint that a user has set evicts a pod by a time. Such a taint has no {@code
   * timeAdded}, so {@code tolerationSeconds} count from when it is seen.
   */
  private boolean isEvictedBy(Tree pod, long nanos) {
    List<Tree> taints =
        cluster
            .objects()
            .find(ApiKind.NODE, "", Pods.node(pod))
            .map(Nodes::taints)
            .orElse(List.of());
    for (Tree taint : taints) {
      Optional<Tree> toleration =
          Nodes.toleration(pod.tree("spec"), taint).filter(one -> one.has("tolerationSeconds"));
      if (taint.text("effect").equals("NoExecute")
          && !taint.has("timeAdded")
          && toleration.isPresent()
          && cluster.nowNanos() + Times.seconds(toleration.get().number("tolerationSeconds"))
              <= nanos) {
        return true;
      }
    }
    return false;
  }

  /** Returns the age by which a probe that has never passed stops a container of a pod. */
  private static long trialSeconds(Tree pod) {
    boolean started =
        pod.trees("status.containerStatuses").stream().allMatch(one -> one.flag("started"));
    long seconds = 0;
    for (Tree container : Pods.lastingContainers(pod).toList()) {
      Tree probe =
          container.tree(
              started || !container.has("startupProbe") ? "livenessProbe" : "startupProbe");
      seconds =
          Math.max(
              seconds,
              probe.number("initialDelaySeconds")
                  + probe.number("periodSeconds") * probe.number("failureThreshold"));
    }
    return seconds;
  }

  /** Returns a pod's running containers, or none if any of its containers has been restarted. */
  private Stream<ContainerLifecycle> firstContainers(Tree pod) {
    if (pod.trees("status.containerStatuses").stream()
        .anyMatch(one -> one.number("restartCount") > 0)) {
      return Stream.empty();
    }
    return cluster
        .network()
        .machine(Pods.node(pod))
        .flatMap(host -> host.sandbox(pod.uid()))
        .stream()
        .flatMap(sandbox -> sandbox.running().stream())
        .map(StandaloneContainer::lifecycle);
  }

  Optional<String> latestRelease() {
    for (Tree owner : owners()) {
      var templates = new TreeMap<Long, Tree>();
      owned(owner, ApiKind.REPLICA_SET)
          .filter(set -> set.annotations().value(REVISION).matches("[0-9]{1,18}"))
          .forEach(set ->
              templates.put(
                  Long.parseLong(set.annotations().value(REVISION)), set.tree("spec.template")));
      owned(owner, ApiKind.CONTROLLER_REVISION)
          .forEach(revision ->
              templates.put(revision.number("revision"), revision.tree("data.spec.template")));
      if (templates.size() > 1) {
        Tree previous = templates.lowerEntry(templates.lastKey()).getValue();
        return Optional.of(
            Diagnosis.release(images(previous), images(owner.tree("spec.template"))));
      }
    }
    return Optional.empty();
  }

  private Stream<Tree> owned(Tree owner, ApiKind kind) {
    return cluster.objects().in(kind, owner.namespace()).stream()
        .filter(one -> Owners.controller(one).text("uid").equals(owner.uid()));
  }

  private static String images(Tree template) {
    return template.trees("spec.containers").stream()
        .map(one -> one.text("image"))
        .collect(Collectors.joining(", "));
  }
}
