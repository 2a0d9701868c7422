package dev.swarmsim.kubernetes.kubelet;

import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Computes the part of a pod's status that its kubelet owns. */
final class PodStatuses {
  private static final List<String> OWN_CONDITIONS =
      List.of(
          "PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled");

  private PodStatuses() {}

  /**
   * Returns the pod with the addresses of its node and its own.
   *
   * @param address empty if it has never had a network
   */
  static Tree withAddresses(Tree pod, String hostAddress, String address) {
    Tree status =
        pod.tree("status")
            .put("hostIP", hostAddress)
            .put("hostIPs", List.of(Tree.of("ip", hostAddress)));
    String shown = pod.flag("spec.hostNetwork") ? hostAddress : address;
    return pod.put(
        "status",
        shown.isEmpty()
            ? status
            : status.put("podIP", shown).put("podIPs", List.of(Tree.of("ip", shown))));
  }

  /** Returns a pod that was not admitted. It has no containers, so kubectl shows the reason. */
  static Tree ofRejected(Tree pod) {
    List<Tree> others = othersConditions(pod).toList();
    return pod.with("status.conditions", others.isEmpty() ? null : others)
        .without("status.containerStatuses")
        .without("status.initContainerStatuses")
        .with("status.observedGeneration", pod.at("metadata.generation"));
  }

  private static Stream<Tree> othersConditions(Tree pod) {
    return pod.trees("status.conditions").stream()
        .filter(one -> !OWN_CONDITIONS.contains(one.text("type")));
  }

  /**
   * Returns the pod with the statuses of its containers and its conditions.
   *
   * @param pod with its new phase
   * @param connected whether it has its network
   */
  static Tree of(Tree pod, List<ContainerWorker> containers, boolean connected, long nowNanos) {
    boolean mainRan = containers.stream().anyMatch(one -> !one.isInit() && !one.runs().isEmpty());
    List<String> incomplete =
        names(
            containers,
            one ->
                one.isInit()
                    && !mainRan
                    && !(one.isSidecar() ? one.isStarted() : one.hasSucceeded()));
    List<String> unready =
        names(containers, one -> (!one.isInit() || one.isSidecar()) && !one.isReady());
    boolean succeeded = Pods.phase(pod).equals("Succeeded");
    Tree containersReady =
        Pods.isFinished(pod)
            ? Conditions.of("ContainersReady", false, succeeded ? "PodCompleted" : "PodFailed", "")
            : condition("ContainersReady", unready, "ContainersNotReady", "unready");
    Object generation = pod.at("metadata.generation");
    Stream<Tree> own =
        Stream.of(
                Conditions.of("PodReadyToStartContainers", connected, "", ""),
                succeeded
                    ? Conditions.of("Initialized", true, "PodCompleted", "")
                    : condition(
                        "Initialized", incomplete, "ContainersNotInitialized", "incomplete"),
                ready(pod, containersReady),
                containersReady,
                Conditions.of("PodScheduled", true, "", ""))
            .map(one ->
                Conditions.timed(
                    one.put("observedGeneration", generation),
                    Conditions.find(pod, one.text("type")),
                    nowNanos));
    var init = new ArrayList<Tree>();
    var main = new ArrayList<Tree>();
    for (ContainerWorker container : containers) {
      boolean wasDue = container.isInit() ? init.isEmpty() : incomplete.isEmpty();
      (container.isInit() ? init : main).add(ContainerStatuses.of(pod, container, wasDue));
    }
    main.sort(Comparator.comparing(one -> one.text("name")));
    return pod.put(
        "status",
        pod.tree("status")
            .put("conditions", Stream.concat(othersConditions(pod), own).toList())
            .put("observedGeneration", generation)
            .put("initContainerStatuses", List.copyOf(init))
            .put("containerStatuses", List.copyOf(main)));
  }

  private static List<String> names(
      List<ContainerWorker> containers, Predicate<ContainerWorker> selected) {
    return containers.stream().filter(selected).map(ContainerWorker::name).toList();
  }

  private static Tree condition(String type, List<String> names, String reason, String adjective) {
    return names.isEmpty()
        ? Conditions.of(type, true, "", "")
        : Conditions.of(
            type,
            false,
            reason,
            "containers with " + adjective + " status: [" + String.join(" ", names) + "]");
  }

  private static Tree ready(Tree pod, Tree containersReady) {
    var closed = new ArrayList<String>();
    for (Tree gate : pod.trees("spec.readinessGates")) {
      String type = gate.text("conditionType");
      Tree condition = Conditions.find(pod, type);
      if (condition.isEmpty()) {
        closed.add(
            "corresponding condition of pod readiness gate \"" + type + "\" does not exist.");
      } else if (!Conditions.holds(pod, type)) {
        closed.add(
            "the status of pod readiness gate \"%s\" is not \"True\", but %s"
                .formatted(type, condition.text("status")));
      }
    }
    return closed.isEmpty() || !containersReady.text("status").equals("True")
        ? containersReady.put("type", "Ready")
        : Conditions.of("Ready", false, "ReadinessGatesNotReady", String.join(", ", closed));
  }
}
