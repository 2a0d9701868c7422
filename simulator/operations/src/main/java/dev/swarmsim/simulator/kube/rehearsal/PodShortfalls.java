package dev.swarmsim.simulator.kube.rehearsal;

import dev.swarmsim.kubernetes.control.DiskUse;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.security.PodSecurity;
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
  public static final String NO_QUORUM = "no pod is replaced without a quorum";

  /** The reason for a pod that has no controller. */
  public static final String UNMANAGED = "the pod has no controller, so nothing replaces it";

  /** The reason for a pod of a stateful set on a lost node. */
  public static final String STATEFUL =
      "a stateful set replaces no pod of a lost node until you delete the pod with --force, or the"
          + " node";

  /** The reason for a pod that stays on a lost node because of its tolerations. */
  public static final String TOLERATES = "its pods tolerate a lost node, and are not evicted";

  /** The reason for a pod on a node that gets no taint. */
  public static final String SPARED = "so many nodes are lost that Kubernetes evicts nothing";

  /** The reason for a daemon set without pods. */
  public static final String NO_NODE = "no live node matches this daemon set";

  private PodShortfalls() {}

  /** Returns the main reason for a workload that is known to be short. */
  public static String reason(KubeState state, KubeWorkload workload) {
    if (!state.hasQuorum()) {
      return NO_QUORUM;
    }
    List<Tree> unready = state.pods(workload).stream().filter(pod -> !state.serves(pod)).toList();
    return state.pending(workload).stream()
        .findFirst()
        .map(pod -> unscheduled(state, pod, Conditions.find(pod, "PodScheduled").text("message")))
        .or(
            () ->
                unready.stream()
                    .filter(pod -> !pod.isDeleting() && state.isUp(Pods.node(pod)))
                    .findFirst()
                    .map(pod -> unready(state, pod)))
        .or(() -> rejection(state, workload))
        .or(
            () ->
                unready.stream()
                    .map(Pods::node)
                    .filter(
                        node ->
                            workload.is(ApiKind.DAEMON_SET)
                                && !state.isUp(node)
                                && !state.ready(workload).isEmpty())
                    .findFirst()
                    .map(node -> "the daemon set waits for its pod on " + node + ", which is down"))
        .or(
            () ->
                unready.stream()
                    .filter(pod -> !pod.isDeleting())
                    .findFirst()
                    .map(pod -> onLostNode(workload, pod)))
        .or(
            () ->
                unready.stream()
                    .filter(
                        pod ->
                            workload.is(ApiKind.STATEFUL_SET)
                                || state
                                    .object(workload)
                                    .text("spec.strategy.type")
                                    .equals("Recreate"))
                    .findFirst()
                    .map(
                        pod ->
                            state.isUp(Pods.node(pod)) || !workload.is(ApiKind.STATEFUL_SET)
                                ? terminating(state, pod)
                                : STATEFUL))
        .orElseGet(() -> notCreated(state, workload));
  }

  /**
   * Explains a pod without a node.
   *
   * @param message the scheduler's; empty if it has not tried
   */
  public static String unscheduled(KubeState state, Tree pod, String message) {
    if (pod.has("spec.schedulingGates")) {
      return "a pod waits for its scheduling gates";
    } else if (message.isEmpty()) {
      return "a pod waits for the scheduler " + pod.text("spec.schedulerName");
    }
    String filters =
        message.split("\\.? (no new claims|preemption:)", -1)[0].replaceFirst("\\.$", "");
    return state.volumes(pod).stream()
        .filter(
            volume ->
                volume.has("spec.nodeAffinity")
                    && filters.contains("PersistentVolume's node affinity"))
        .findFirst()
        .map(
            volume ->
                "its volume %s is tied to %s (%s)".formatted(volume.name(), place(volume), filters))
        .orElse(filters);
  }

  private static String place(Tree volume) {
    return volume.trees("spec.nodeAffinity.required.nodeSelectorTerms").stream()
        .flatMap(term -> term.trees("matchExpressions").stream())
        .map(
            one ->
                one.text("key").replaceFirst(".*/", "")
                    + "="
                    + String.join("|", one.texts("values")))
        .distinct()
        .collect(Collectors.joining(", "));
  }

  /** Explains a pod that is on a live node, and is not ready. */
  public static String unready(KubeState state, Tree pod) {
    return withoutDisk(state, pod).or(() -> withoutFiles(state, pod)).orElseGet(() -> failing(pod));
  }

  private static Optional<String> withoutDisk(KubeState state, Tree pod) {
    return DiskUse.awaitedBy(state.objects(), pod).stream()
        .flatMap(
            disk ->
                disk
                    .holderAgainst(Pods.node(pod))
                    .map(
                        holder ->
                            state.isUp(holder)
                                ? "its ReadWriteOnce disk stays attached to %s, where another pod uses it (Multi-Attach)"
                                    .formatted(holder)
                                : diskOnLostNode(holder))
                    .or(
                        () ->
                            Optional.of(disk.attachError(Pods.node(pod)))
                                .filter(error -> !error.isEmpty())
                                .map(error -> "its disk cannot be attached: " + error))
                    .stream())
        .findFirst();
  }

  /** Explains a pod whose predecessor keeps their disk on a lost node. */
  public static String diskOnLostNode(String node) {
    return "its ReadWriteOnce disk stays attached to %s until that node gets the taint out-of-service, or is deleted"
        .formatted(node);
  }

  /** Only an event names the object that a volume lacks. */
  private static Optional<String> withoutFiles(KubeState state, Tree pod) {
    return pod.trees("spec.volumes").stream()
        .filter(any -> Pods.phase(pod).equals("Pending"))
        .flatMap(
            volume ->
                Stream.concat(
                    missing(state, pod, ApiKind.CONFIG_MAP, volume.tree("configMap")),
                    missing(state, pod, ApiKind.SECRET, volume.tree("secret"))))
        .findFirst();
  }

  private static Stream<String> missing(KubeState state, Tree pod, ApiKind kind, Tree source) {
    return Stream.of(source.text("secretName", source.text("name")))
        .filter(
            name ->
                !name.isEmpty()
                    && !source.flag("optional")
                    && state.objects().find(kind, pod.namespace(), name).isEmpty())
        .map(name -> "%s \"%s\" not found".formatted(kind.resource().singular(), name));
  }

  private static String failing(Tree pod) {
    Optional<Tree> waiting = PodState.waiting(pod);
    String reason = waiting.map(status -> status.text("state.waiting.reason")).orElse("");
    if (reason.contains("Image")) {
      return "the image " + waiting.orElseThrow().text("image") + " cannot be pulled";
    } else if (reason.startsWith("CreateContainer")) {
      return waiting
          .orElseThrow()
          .text("state.waiting.message")
          .replaceFirst("pod: \"[^\"]*\", ", "");
    }
    for (Tree status : ObservedPrograms.statuses(pod)) {
      Tree ended =
          status.tree(status.has("state.terminated") ? "state.terminated" : "lastState.terminated");
      Optional<String> port = PodState.unknownProbePort(pod, status);
      if (port.isPresent()) {
        return "a probe of the container %s asks for the port %s, which it does not have"
            .formatted(status.text("name"), port.get());
      } else if (!status.flag("ready") && !ended.isEmpty()) {
        return "the container %s keeps exiting with code %s%s"
            .formatted(
                status.text("name"),
                ended.number("exitCode"),
                ended.text("reason").equals("OOMKilled") ? ", for lack of memory" : "");
      }
    }
    if (!reason.isEmpty()) {
      return "a container cannot start: " + reason;
    }
    return ObservedPrograms.statuses(pod).stream().allMatch(ObservedPrograms::isCreating)
        ? "a pod stays in ContainerCreating, as when a volume, secret or config map is missing"
        : "a pod runs and does not become ready";
  }

  /** Returns why the API server rejects a workload's pods, as for a quota. */
  public static Optional<String> rejection(KubeState state, KubeWorkload workload) {
    Tree object = state.object(workload);
    return Optional.of(Conditions.find(object, "ReplicaFailure").text("message"))
        .filter(message -> Conditions.holds(object, "ReplicaFailure"))
        .map(
            message ->
                "its pods are rejected: "
                    + message.replaceFirst("^pods \"[^\"]*\" is forbidden: ", ""))
        .or(
            () ->
                state
                    .rejection(object)
                    .map(message -> "its pods are rejected: " + message)
                    .filter(any -> lacksPods(state, workload)));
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
  public static Optional<String> podSecurity(KubeState state, Tree owner) {
    return new PodSecurity(state.objects())
        .rejection(owner.namespace(), owner.tree("spec.template"))
        .map(cause -> "its pods are rejected: " + cause);
  }

  /** Explains a pod on a lost node that is not evicted. */
  public static String onLostNode(KubeWorkload workload, Tree pod) {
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
  public static String terminating(KubeState state, Tree pod) {
    return "%s stays Terminating, because %s"
        .formatted(
            pod.key(),
            state.isUp(Pods.node(pod))
                ? "of the finalizers " + String.join(", ", pod.texts(Owners.FINALIZERS))
                : Pods.node(pod) + " is down");
  }

  /** Explains a workload that does not create the pods that it lacks. */
  public static String notCreated(KubeState state, KubeWorkload workload) {
    if (workload.is(ApiKind.POD)) {
      return UNMANAGED;
    } else if (state.object(workload).isEmpty()) {
      return "its controller does not run on the copy";
    }
    return workload.is(ApiKind.DAEMON_SET) ? NO_NODE : "its controller creates no further pod";
  }
}
