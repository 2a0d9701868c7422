package dev.swarmsim.simulator.kube.explain;

import dev.swarmsim.kubernetes.control.VolumeMatching;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.scheduling.NodeObstacle;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.kube.ContainerTrouble;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.PodState;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.run.explain.Conclusion;
import dev.swarmsim.simulator.run.explain.PlacementObstacle;
import dev.swarmsim.simulator.run.explain.Quantities;
import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.run.reason.FactReason.Kind;
import dev.swarmsim.simulator.run.reason.UnitCause;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds why a committed pod or node of Kubernetes is not ready, and what happens next. */
record PodDiagnosis(
    KubeSoftware cluster, long originNanos, Map<String, PlacementObstacle> obstacles) {

  private static final String BRING_BACK = "bring the node back";

  PodDiagnosis(KubeSoftware cluster, long originNanos) {
    this(cluster, originNanos, PodObstacles.of(cluster.objects(), NodeOutlook.lost(cluster)));
  }

  private PlaneOutlook plane() {
    return new PlaneOutlook(cluster);
  }

  String clock(long nanos) {
    return VirtualTimes.clock(Math.max(nanos, cluster.nowNanos()) - originNanos)
        .replaceFirst("\\.\\d+$", "");
  }

  Optional<UnitCause> ofPod(Tree pod) {
    if (Pods.isFinished(pod)) {
      return MemoryReasons.ofPod(pod).map(evicted -> new UnitCause(Kind.EXITED, evicted));
    } else if (Pods.node(pod).isEmpty()) {
      return plane()
          .cause(KubeNode.SCHEDULER, Kind.UNSCHEDULED)
          .or(() -> halfBound(pod))
          .or(() -> unscheduled(pod).map(cause -> amended(pod, withObstacle(pod, cause))));
    }
    return cluster
        .objects()
        .find(ApiKind.NODE, "", Pods.node(pod))
        .map(node -> NodeOutlook.of(cluster, node))
        .filter(node -> node.phase() != NodeOutlook.Phase.HEALTHY)
        .flatMap(node -> onLostNode(pod, node))
        .or(() -> pod.isDeleting() ? Optional.of(terminating(pod)) : ofContainers(pod));
  }

  /** Returns why a pod does not run, or is not ready. */
  List<FactReason> reasons(Tree pod, String workload) {
    var causes = new ArrayList<>(ofPod(pod).stream().toList());
    ofReplacements(List.of(pod)).forEach(one -> causes.add(new UnitCause(Kind.NO_NODE_LEFT, one)));
    var reasons = new ArrayList<>(UnitCause.reasons(causes, workload, Pods.node(pod)));
    KubeNode node = cluster.node(Pods.node(pod));
    if (node == null) {
      reasons.add(Kind.UNSCHEDULED.of(workload));
    } else if (!node.host().machine().up()) {
      reasons.addFirst(Kind.NODE_LOST.of(Pods.node(pod)));
    } else if (pod.isDeleting()) {
      reasons.add(
          Kind.REPLACING
              .of(workload)
              .quoting(Conditions.find(pod, "DisruptionTarget").text("message")));
    } else if (!runs(pod)) {
      reasons.add(
          Pods.phase(pod).equals("Pending")
              ? Kind.STARTING.of(workload)
              : Kind.EXITED.of(workload).quoting(probeKill(pod).orElse("")));
    }
    return reasons;
  }

  /** Returns whether a container of a pod runs, whatever its status says. */
  boolean runs(Tree pod) {
    KubeNode node = cluster.node(Pods.node(pod));
    return node != null && node.host().sandbox(pod.uid()).filter(PodHost.Sandbox::runs).isPresent();
  }

  /** Returns why the replacements for those of these pods that are on lost nodes find no node. */
  Stream<Conclusion> ofReplacements(Collection<Tree> pods) {
    var names = new LinkedHashMap<Conclusion, List<String>>();
    for (Tree pod : pods) {
      PlacementObstacle obstacle = obstacles.get(pod.uid());
      if (obstacle != null && !Pods.node(pod).isEmpty()) {
        names.computeIfAbsent(obstacle.ofReplacement(), _ -> new ArrayList<>()).add(pod.name());
      }
    }
    return names.entrySet().stream().map(cause -> cause.getKey().about(cause.getValue()));
  }

  private UnitCause withObstacle(Tree pod, UnitCause cause) {
    PlacementObstacle obstacle = obstacles.get(pod.uid());
    return obstacle == null
        ? cause
        : new UnitCause(
            cause.kind(),
            cause.conclusion().effect() + ": " + obstacle.text(),
            cause.conclusion().setting(),
            obstacle.remedy(cause.conclusion().remedy()));
  }

  private boolean isBlocked(Tree pod) {
    return obstacles.containsKey(pod.uid()) && obstacles.get(pod.uid()).certain();
  }

  /**
   * Waiting helps if the node is about to report again, or if one of these pods will run elsewhere.
   */
  private boolean waitingHelps(NodeOutlook node, Collection<Tree> pods) {
    return node.silence().isEmpty()
        || pods.isEmpty()
        || pods.stream().anyMatch(pod -> PodObstacles.isReplacedInTime(pod) && !isBlocked(pod));
  }

  private UnitCause amended(Tree pod, UnitCause cause) {
    return new UnitCause(
        cause.kind(), new StatefulReasons(cluster.objects()).amend(pod, cause.conclusion()));
  }

  private Optional<UnitCause> halfBound(Tree pod) {
    return VolumeMatching.halfBoundClaim(pod, cluster.objects())
        .map(claim ->
            new UnitCause(
                Kind.UNPLACED,
                "Pending, because the volume of its claim %s was deleted while it was being bound"
                    .formatted(claim.name()),
                "a volume that is being deleted is not bound, and keeps its place until the"
                    + " claim is gone",
                "delete the claim, and then the pod"));
  }

  private static Optional<UnitCause> unscheduled(Tree pod) {
    String message = Conditions.find(pod, "PodScheduled").text("message");
    if (message.isEmpty()) {
      return Optional.empty();
    }
    List<NodeObstacle> found = NodeObstacle.in(message);
    Kind excluded = found.indexOf(NodeObstacle.SELECTOR) == 0 ? Kind.CONSTRAINED : Kind.UNPLACED;
    return Optional.of(
        new UnitCause(
            NodeObstacle.lacksRoom(message) ? Kind.NO_ROOM : excluded,
            "Pending, because no node fits",
            NodeObstacle.filtersOf(message),
            found.isEmpty()
                ? "change the pod or a node, so that one passes"
                : remedy(found.getFirst())));
  }

  private static String remedy(NodeObstacle obstacle) {
    return switch (obstacle) {
      case RESOURCE -> "lower resources.requests, or add a node";
      case POD_LIMIT -> "run fewer pods, or add a node";
      case HOST_PORT -> "use another hostPort, or fewer replicas";
      case SELECTOR -> "label a node, or change nodeSelector and nodeAffinity";
      case CORDON -> "uncordon a node";
      case SPREAD -> "allow a larger maxSkew, or set nodeTaintsPolicy: Honor";
      case AFFINITY, ANTI_AFFINITY, REPELLED ->
          "relax the pod's affinity to other pods, or add a node";
      case EXCLUSIVE_CLAIM -> "stop the pod that uses the claim, or give this one its own";
      case VOLUME_LIMIT -> "use fewer volumes, or add a node";
      case VOLUME_PLACE, NO_VOLUME, VOLUME_ZONE, UNBOUND_CLAIM, CLAIM, LOST_VOLUME ->
          "create the claim, or bring back the node of its volume";
      case TAINT -> "add a toleration, or remove a taint";
    };
  }

  private Optional<UnitCause> onLostNode(Tree pod, NodeOutlook node) {
    String owner = Owners.controller(pod).text("kind");
    if (pod.isDeleting()) {
      List<String> disks = new AttachReasons(cluster.objects()).heldFor(pod);
      String wayOut =
          disks.isEmpty()
              ? "bring the node back; if it is really off, kubectl delete pod --force"
                  + " --grace-period=0"
              : AttachReasons.wayOut(node.name());
      return Optional.of(
          new UnitCause(
              owner.equals("StatefulSet") ? Kind.NAME_HELD : Kind.NODE_LOST,
              "stays Terminating until the kubelet of %s confirms that it has stopped%s%s"
                  .formatted(
                      node.name(),
                      owner.equals("StatefulSet")
                          ? "; a stateful set does not replace it before"
                          : "",
                      disks.isEmpty()
                          ? ""
                          : "; " + node.name() + " keeps its disk " + Quantities.names(disks)),
              "a pod's name is free only when its containers are known to be gone",
              isBlocked(pod) ? BRING_BACK : wayOut));
    } else if (node.phase() != NodeOutlook.Phase.TAINTED
        && node.phase() != NodeOutlook.Phase.EVICTED) {
      return ofNode(node, List.of(pod));
    }
    OptionalLong eviction = NodeOutlook.evictionNanos(cluster, pod);
    return Optional.of(
        eviction.isEmpty()
            ? new UnitCause(
                Kind.NOT_EVICTED,
                "stays on %s, which is NotReady".formatted(node.name()),
                "it tolerates the node's taints without tolerationSeconds",
                isBlocked(pod) ? BRING_BACK : "bring the node back, or delete it")
            : tolerated(
                node,
                List.of(pod),
                eviction.getAsLong(),
                owner.isEmpty() ? "deleted for good" : "evicted"));
  }

  private UnitCause tolerated(NodeOutlook node, Collection<Tree> pods, long nanos, String fate) {
    boolean futile = pods.stream().anyMatch(this::isBlocked) && !waitingHelps(node, pods);
    String remedy =
        futile ? BRING_BACK : "give the pods a shorter toleration, or delete them or the node now";
    return plane()
        .cause(KubeNode.CONTROLLER_MANAGER, Kind.EVICTION_PENDING)
        .orElseGet(() ->
            new UnitCause(
                Kind.EVICTION_PENDING,
                "not replaced yet: %s is NotReady, and may return; %s at about %s"
                    .formatted(node.name(), fate, clock(nanos)),
                "tolerationSeconds for the node's taint, 300 by default",
                remedy));
  }

  /** Returns what happens next to a node, with a remedy that helps these pods of it. */
  Optional<UnitCause> ofNode(NodeOutlook node, Collection<Tree> pods) {
    String name = node.name();
    return switch (node.phase()) {
      case HEALTHY -> Optional.empty();
      case UNNOTICED ->
          node.nextNanos().isEmpty()
              ? plane().cause(KubeNode.CONTROLLER_MANAGER, Kind.UNNOTICED)
              : Optional.of(
                  new UnitCause(
                      Kind.UNNOTICED,
                      "%s still counts as Ready, although %s; it becomes NotReady at about %s"
                          .formatted(name, node.silence(), clock(node.nextNanos().getAsLong())),
                      "--node-monitor-grace-period 50s",
                      waitingHelps(node, pods) ? "wait, or bring the node back" : BRING_BACK));
      case QUEUED ->
          plane()
              .cause(KubeNode.CONTROLLER_MANAGER, Kind.EVICTION_PENDING)
              .or(() ->
                  Optional.of(
                      new UnitCause(
                          Kind.EVICTION_PENDING,
                          name + " is NotReady, and waits for the taint that evicts its pods",
                          "--node-eviction-rate 0.1: one node of a zone in 10 s",
                          waitingHelps(node, pods) ? "wait" : BRING_BACK)));
      case SPARED ->
          Optional.of(
              new UnitCause(
                  Kind.NOT_EVICTED,
                  name + " is NotReady, but so many nodes are lost that Kubernetes evicts nothing",
                  "--unhealthy-zone-threshold 0.55",
                  "bring nodes back, or delete those that are gone"));
      case TAINTED ->
          Optional.of(tolerated(node, pods, node.nextNanos().orElse(0), "its pods are evicted"));
      case EVICTED ->
          Optional.of(
              new UnitCause(
                  Kind.NODE_LOST,
                  "%s is NotReady%s; no pod is left to evict"
                      .formatted(name, node.silence().isEmpty() ? "" : ": " + node.silence()),
                  "a node stays listed until it is deleted",
                  "bring it back, or kubectl delete node " + name));
    };
  }

  private static UnitCause terminating(Tree pod) {
    return pod.has(Owners.FINALIZERS)
        ? new UnitCause(
            Kind.STOPPING,
            "stays Terminating",
            "finalizers: " + String.join(", ", pod.texts(Owners.FINALIZERS)),
            "let their controllers finish, or remove them")
        : new UnitCause(
            Kind.STOPPING,
            "Terminating: its containers are stopping",
            "terminationGracePeriodSeconds: " + pod.number("metadata.deletionGracePeriodSeconds"),
            "let the program exit on SIGTERM, or shorten the period");
  }

  private Optional<UnitCause> ofContainers(Tree pod) {
    return Pods.isReady(pod) ? restarted(pod) : unready(pod).map(cause -> amended(pod, cause));
  }

  /**
   * A pod that runs between two restarts looks well. The kubelet forgets an exit after ten minutes.
   */
  private Optional<UnitCause> restarted(Tree pod) {
    for (Tree status : pod.trees("status.containerStatuses")) {
      Tree ended = status.tree("lastState.terminated");
      String restarts =
          "container %s runs after %s"
              .formatted(
                  status.text("name"), Quantities.count(status.number("restartCount"), "restart"));
      if (ended.text("reason").equals("OOMKilled")) {
        return Optional.of(
            new UnitCause(Kind.EXITED, MemoryReasons.ofKill(cluster, pod, status, restarts)));
      } else if (status.number("restartCount") > 1
          && ended.text("reason").matches("Error|Completed")
          && cluster.nowNanos() - PlaneOutlook.virtualNanos(ended.text("finishedAt"))
              < 10 * Times.MINUTE) {
        return Optional.of(
            exits(pod, restarts + "; it last exited with code " + ended.number("exitCode")));
      }
    }
    return Optional.empty();
  }

  private UnitCause exits(Tree pod, String effect) {
    Optional<String> kill = probeKill(pod);
    return new UnitCause(
        Kind.EXITED,
        effect,
        kill.orElse("restartPolicy"),
        "read kubectl logs --previous, and fix the program"
            + (kill.isPresent() ? " or its probe" : ""));
  }

  /** Describes the probe for which the kubelet has stopped the latest container that ended. */
  Optional<String> probeKill(Tree pod) {
    return cluster.network().machine(Pods.node(pod)).flatMap(host -> host.lastProbeKill(pod.uid()));
  }

  private Optional<UnitCause> unready(Tree pod) {
    Optional<Conclusion> disk = new AttachReasons(cluster.objects()).ofPod(pod);
    Optional<UnitCause> waits =
        unmounted(pod)
            .or(() -> disk.map(held -> new UnitCause(Kind.DISK_HELD, held)))
            .or(() -> initializing(pod));
    return waits.or(() -> ContainerTrouble.of(pod).map(trouble -> ofContainer(pod, trouble)));
  }

  private Stream<Tree> events(Tree pod, String reason) {
    return cluster.objects().in(ApiKind.EVENT, pod.namespace()).stream()
        .filter(event -> event.text("reason").equals(reason));
  }

  private Optional<UnitCause> unmounted(Tree pod) {
    return events(pod, "FailedMount")
        .filter(event ->
            event.text("involvedObject.uid").equals(pod.uid())
                && !Conditions.holds(pod, "PodReadyToStartContainers"))
        .max(Comparator.comparingLong(Tree::revision))
        .map(event ->
            new UnitCause(
                Kind.CANNOT_START,
                "no container starts, because a volume cannot be mounted",
                event.text("message"),
                supply(pod)));
  }

  /** Says how to get a missing object, which may be the work of a program that did not run. */
  private String supply(Tree pod) {
    List<String> assumed =
        events(pod, "NotSimulated")
            .filter(event -> event.text("message").contains("assumes that it succeeds"))
            .flatMap(event ->
                cluster
                    .objects()
                    .find(ApiKind.POD, pod.namespace(), event.text("involvedObject.name"))
                    .map(PodHost::workload)
                    .or(() -> Optional.of(event.text("involvedObject.name")))
                    .stream())
            .distinct()
            .limit(3)
            .toList();
    return "create what is missing; the kubelet tries again by itself"
        + (assumed.isEmpty()
            ? ". No program runs in swarmsim, so none will create it"
            : ". A program of %s may be meant to create it, but swarmsim only assumed that it ran"
                .formatted(String.join(" or ", assumed)));
  }

  private static Optional<UnitCause> initializing(Tree pod) {
    List<Tree> specs = pod.trees("spec.initContainers");
    List<Tree> statuses = pod.trees("status.initContainerStatuses");
    return IntStream.range(0, Math.min(specs.size(), statuses.size()))
        .filter(i -> statuses.get(i).has("state.running") && !Pods.isSidecar(specs.get(i)))
        .mapToObj(i -> specs.get(i).text("name"))
        .findFirst()
        .map(name ->
            new UnitCause(
                Kind.CANNOT_START,
                "its containers wait for the init container " + name + " to end",
                "initContainers",
                "read kubectl logs -c " + name + ", and supply what it waits for"));
  }

  private UnitCause ofContainer(Tree pod, ContainerTrouble trouble) {
    String container = "container " + trouble.name();
    Tree status = trouble.status();
    return switch (trouble.type()) {
      case NO_IMAGE ->
          new UnitCause(
              Kind.CANNOT_START,
              container + " cannot get its image, and tries again after up to 300 s",
              "image: " + status.text("image"),
              "correct the name, push the image, or restore the registry");
      case EXITS -> {
        String effect =
            "%s exits with code %s, and is restarted after up to 300 s"
                .formatted(container, trouble.ended().number("exitCode"));
        yield trouble.ended().text("reason").equals("OOMKilled")
            ? new UnitCause(Kind.EXITED, MemoryReasons.ofKill(cluster, pod, status, effect))
            : exits(pod, effect);
      }
      case NOT_CREATED ->
          new UnitCause(
              Kind.CANNOT_START,
              container + " cannot be created",
              trouble.message(),
              trouble.message().matches(".*(runAsNonRoot|non-root policy).*")
                  ? "set securityContext.runAsUser to a number other than 0, or turn off"
                      + " runAsNonRoot"
                  : supply(pod));
      case UNKNOWN_PROBE_PORT ->
          new UnitCause(
              Kind.NOT_READY,
              container + " never becomes ready, because its probe cannot run",
              "it has no port named " + PodState.unknownProbePort(pod, status).orElseThrow(),
              "correct the probe's port, or give that name to a port of this container");
      case NOT_READY ->
          new UnitCause(
              Kind.NOT_READY,
              container + " runs but is not ready, so the pod gets no traffic",
              "readinessProbe or startupProbe",
              "wait for the program, or correct the probe; the pod's events have its result");
    };
  }
}
