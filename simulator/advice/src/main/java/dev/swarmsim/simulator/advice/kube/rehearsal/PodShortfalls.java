package dev.swarmsim.simulator.advice.kube.rehearsal;

import dev.swarmsim.kubernetes.control.DiskUse;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.scheduling.NodeObstacle;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.security.PodSecurity;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.kube.ContainerTrouble;
import dev.swarmsim.simulator.kube.PodState;
import dev.swarmsim.simulator.kube.imported.ObservedPrograms;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains why a workload has fewer ready pods than it should. No text has a private value or a
 * generated name.
 */
public final class PodShortfalls {
  /** The reason for a pod that cannot be replaced for lack of a leader. */
  public static final Harm.Reason NO_QUORUM = Harm.Reason.of("no pod is replaced without a quorum");

  /** The reason for a pod that has no controller. */
  public static final Harm.Reason UNMANAGED =
      Harm.Reason.of("the pod has no controller, so nothing replaces it");

  /** The reason for a pod of a stateful set on a lost node. */
  public static final Harm.Reason STATEFUL =
      Harm.Reason.of(
          HarmCause.STRANDED,
          "a stateful set replaces no pod of a lost node until you delete the pod with --force, or"
              + " the node");

  /** The reason for a pod that stays on a lost node because of its tolerations. */
  public static final Harm.Reason TOLERATES =
      Harm.Reason.of(HarmCause.STRANDED, "its pods tolerate a lost node, and are not evicted");

  /** The reason for a pod on a node that gets no taint. */
  public static final Harm.Reason SPARED =
      Harm.Reason.of(HarmCause.STRANDED, "so many nodes are lost that Kubernetes evicts nothing");

  /** The reason for a daemon set without pods. */
  public static final Harm.Reason NO_NODE = Harm.Reason.of("no live node matches this daemon set");

  private static final Harm.Reason NEVER_READY =
      Harm.Reason.of(HarmCause.PROGRAM, "a pod runs and does not become ready");

  private PodShortfalls() {}

  /** Returns the main reason for a workload that is known to be short. */
  public static Harm.Reason reason(KubeState state, KubeWorkload workload) {
    if (!state.hasQuorum()) {
      return NO_QUORUM;
    }
    List<Tree> pending = state.pending(workload);
    if (!pending.isEmpty()) {
      return unscheduled(state, pending.getFirst());
    }
    List<Tree> unready = state.pods(workload).stream().filter(pod -> !state.serves(pod)).toList();
    for (Tree pod : unready) {
      if (!pod.isDeleting() && state.isUp(Pods.node(pod))) {
        return unready(state, pod);
      }
    }
    return rejection(state, workload).orElseGet(() -> notReplaced(state, workload, unready));
  }

  /** Explains a workload whose unready pods are all deleted or on lost nodes. */
  private static Harm.Reason notReplaced(
      KubeState state, KubeWorkload workload, List<Tree> unready) {
    boolean servingDaemon = workload.is(ApiKind.DAEMON_SET) && !state.ready(workload).isEmpty();
    for (Tree pod : unready) {
      if (servingDaemon && !state.isUp(Pods.node(pod))) {
        return Harm.Reason.of(
            "the daemon set waits for its pod on " + Pods.node(pod) + ", which is down");
      }
    }
    for (Tree pod : unready) {
      if (!pod.isDeleting()) {
        return onLostNode(workload, pod);
      }
    }
    boolean stateful = workload.is(ApiKind.STATEFUL_SET);
    boolean recreates = state.object(workload).text("spec.strategy.type").equals("Recreate");
    if (unready.isEmpty() || !(stateful || recreates)) {
      return notCreated(state, workload);
    }
    Tree pod = unready.getFirst();
    return stateful && !state.isUp(Pods.node(pod)) ? STATEFUL : terminating(state, pod);
  }

  /** Explains a pod without a node. */
  public static Harm.Reason unscheduled(KubeState state, Tree pod) {
    String message = Conditions.find(pod, "PodScheduled").text("message");
    if (pod.has("spec.schedulingGates")) {
      return Harm.Reason.of("a pod waits for its scheduling gates");
    } else if (message.isEmpty()) {
      return Harm.Reason.of("a pod waits for the scheduler " + pod.text("spec.schedulerName"));
    }
    Harm.Reason filters = KubeMessages.ofScheduler(pod, message);
    for (Tree volume : state.volumes(pod)) {
      if (volume.has("spec.nodeAffinity")
          && NodeObstacle.in(message).contains(NodeObstacle.VOLUME_PLACE)) {
        return filters.within(
            "its volume %s is tied to %s (".formatted(volume.name(), place(volume)), ")");
      }
    }
    return filters;
  }

  private static String place(Tree volume) {
    return volume.trees("spec.nodeAffinity.required.nodeSelectorTerms").stream()
        .flatMap(term -> term.trees("matchExpressions").stream())
        .map(one ->
            one.text("key").replaceFirst(".*/", "") + "=" + String.join("|", one.texts("values")))
        .distinct()
        .collect(Collectors.joining(", "));
  }

  /** Explains a pod that is on a live node, and is not ready. */
  public static Harm.Reason unready(KubeState state, Tree pod) {
    return withoutDisk(state, pod).or(() -> withoutFiles(state, pod)).orElseGet(() -> failing(pod));
  }

  private static Optional<Harm.Reason> withoutDisk(KubeState state, Tree pod) {
    for (DiskUse disk : DiskUse.awaitedBy(state.objects(), pod)) {
      Optional<String> holder = disk.holderAgainst(Pods.node(pod));
      if (holder.isPresent()) {
        return holder.map(node -> state.isUp(node) ? diskInUse(node) : diskOnLostNode(node));
      }
      String error = disk.attachError(Pods.node(pod));
      if (!error.isEmpty()) {
        return Optional.of(Harm.Reason.of("its disk cannot be attached: " + error));
      }
    }
    return Optional.empty();
  }

  private static Harm.Reason diskInUse(String node) {
    return Harm.Reason.of(
        HarmCause.DISK_IN_USE,
        "its ReadWriteOnce disk stays attached to %s, where another pod uses it (Multi-Attach)"
            .formatted(node));
  }

  /** Explains a pod whose predecessor keeps their disk on a lost node. */
  public static Harm.Reason diskOnLostNode(String node) {
    return Harm.Reason.of(
        "its ReadWriteOnce disk stays attached to %s until that node gets the taint out-of-service, or is deleted"
            .formatted(node));
  }

  /** Only an event names the object that a volume lacks. */
  private static Optional<Harm.Reason> withoutFiles(KubeState state, Tree pod) {
    return pod.trees("spec.volumes").stream()
        .filter(_ -> Pods.phase(pod).equals("Pending"))
        .flatMap(volume ->
            Stream.concat(
                missing(state, pod, ApiKind.CONFIG_MAP, volume.tree("configMap")),
                missing(state, pod, ApiKind.SECRET, volume.tree("secret"))))
        .findFirst()
        .map(message -> KubeMessages.ofKubelet(pod, message));
  }

  private static Stream<String> missing(KubeState state, Tree pod, ApiKind kind, Tree source) {
    return Stream.of(source.text("secretName", source.text("name")))
        .filter(name ->
            !name.isEmpty()
                && !source.flag("optional")
                && state.objects().find(kind, pod.namespace(), name).isEmpty())
        .map(name -> "%s \"%s\" not found".formatted(kind.resource().singular(), name));
  }

  private static Harm.Reason failing(Tree pod) {
    Optional<ContainerTrouble> found = ContainerTrouble.of(pod);
    if (found.isEmpty()
        && ObservedPrograms.statuses(pod).stream().allMatch(ObservedPrograms::isCreating)) {
      return Harm.Reason.of(
          HarmCause.PROGRAM,
          "a pod stays in ContainerCreating, as when a volume, secret or config map is missing");
    }
    return found.map(trouble -> worded(pod, trouble)).orElse(NEVER_READY);
  }

  private static Harm.Reason worded(Tree pod, ContainerTrouble trouble) {
    Tree status = trouble.status();
    Tree ended = trouble.ended();
    String waits = status.text("state.waiting.reason");
    return switch (trouble.type()) {
      case NO_IMAGE ->
          Harm.Reason.of(
              HarmCause.IMAGE, "the image " + status.text("image") + " cannot be pulled");
      // Only the kubelet's own messages are known to have no private value.
      case NOT_CREATED ->
          waits.startsWith("CreateContainer")
              ? KubeMessages.ofKubelet(pod, trouble.message())
              : Harm.Reason.of("a container cannot start: " + waits);
      case UNKNOWN_PROBE_PORT ->
          Harm.Reason.of(
              "a probe of the container %s asks for the port %s, which it does not have"
                  .formatted(trouble.name(), PodState.unknownProbePort(pod, status).orElseThrow()));
      case EXITS, NOT_READY ->
          ended.isEmpty()
              ? NEVER_READY
              : Harm.Reason.of(
                  HarmCause.PROGRAM,
                  "the container %s keeps exiting with code %s%s"
                      .formatted(
                          trouble.name(),
                          ended.number("exitCode"),
                          ended.text("reason").equals("OOMKilled") ? ", for lack of memory" : ""));
    };
  }

  /** Returns why the API server rejects a workload's pods, as for a quota. */
  public static Optional<Harm.Reason> rejection(KubeState state, KubeWorkload workload) {
    Tree object = state.object(workload);
    if (Conditions.holds(object, "ReplicaFailure")) {
      return Optional.of(
          KubeMessages.ofAdmission(Conditions.find(object, "ReplicaFailure").text("message")));
    }
    Optional<String> message = state.rejection(object);
    return message.isPresent() && lacksPods(state, workload)
        ? message.map(KubeMessages::ofAdmission)
        : Optional.empty();
  }

  /** Stateful sets, daemon sets and jobs have no condition that says so. */
  private static boolean lacksPods(KubeState state, KubeWorkload workload) {
    Tree object = state.object(workload);
    if (workload.is(ApiKind.JOB)) {
      return state.pods(workload).isEmpty()
          && object.trees("status.conditions").stream()
              .noneMatch(one -> one.text("status").equals("True"));
    }
    boolean surges =
        workload.is(ApiKind.DAEMON_SET) && object.has("spec.updateStrategy.rollingUpdate");
    return (surges ? object.count("status.updatedNumberScheduled") : state.pods(workload).size())
        < state.desired(workload);
  }

  /** Returns why Pod Security rejects the next pod of an object that has a template. */
  public static Optional<Harm.Reason> podSecurity(KubeState state, Tree owner) {
    return new PodSecurity(state.objects())
        .rejection(owner.namespace(), owner.tree("spec.template"))
        .map(KubeMessages::ofAdmission);
  }

  /** Explains a pod on a lost node that is not evicted. */
  public static Harm.Reason onLostNode(KubeWorkload workload, Tree pod) {
    if (workload.is(ApiKind.DAEMON_SET)) {
      return NO_NODE;
    }
    return KubeQuiescence.isEvictedFromLostNode(pod) ? SPARED : TOLERATES;
  }

  /**
   * Returns how long a pod stays on a node that is tainted as lost; empty if it is never evicted.
   */
  public static OptionalLong toleratedNanos(Tree pod) {
    return KubeQuiescence.isEvictedFromLostNode(pod)
        ? OptionalLong.of(Nodes.toleratedNanos(pod, KubeQuiescence.LOST))
        : OptionalLong.empty();
  }

  /** Explains a pod that was deleted and does not end. */
  public static Harm.Reason terminating(KubeState state, Tree pod) {
    return Harm.Reason.of(
        "%s stays Terminating, because %s"
            .formatted(
                pod.key(),
                state.isUp(Pods.node(pod))
                    ? "of the finalizers " + String.join(", ", pod.texts(Owners.FINALIZERS))
                    : Pods.node(pod) + " is down"));
  }

  /** Explains a workload that does not create the pods that it lacks. */
  public static Harm.Reason notCreated(KubeState state, KubeWorkload workload) {
    if (workload.is(ApiKind.POD)) {
      return UNMANAGED;
    } else if (state.object(workload).isEmpty()) {
      return Harm.Reason.of("its controller does not run on the copy");
    }
    return workload.is(ApiKind.DAEMON_SET)
        ? NO_NODE
        : Harm.Reason.of("its controller creates no further pod");
  }
}
