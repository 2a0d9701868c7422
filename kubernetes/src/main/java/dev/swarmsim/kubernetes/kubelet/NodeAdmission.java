package dev.swarmsim.kubernetes.kubelet;

import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.PodHostPort;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Rejects a pod that does not suit its node: it has bypassed the scheduler, it has raced with
 * another pod, or the node has changed. The checks have the order of Kubernetes'.
 *
 * @param node with its present allocatable resources
 * @param others the pods on the node that have not ended
 */
record NodeAdmission(Tree node, List<PodWorker> others, boolean memoryPressure) {
  private static final String OS = "kubernetes.io/os";
  private static final List<String> RESOURCES = List.of("cpu", "memory", "ephemeral-storage");

  Optional<PodFailure> rejection(Tree pod) {
    Tree spec = pod.tree("spec");
    if (memoryPressure && !bearsPressure(pod)) {
      return rejected("Evicted", "The node had condition: [MemoryPressure]. ");
    } else if (pod.labels().get(OS) instanceof String os && !os.equals("linux")) {
      return rejected(
          "PodOSSelectorNodeLabelDoesNotMatch",
          "Failed to admit pod as the `kubernetes.io/os` label doesn't match node label");
    }
    Optional<PodFailure> shortage = shortage(pod);
    if (shortage.isPresent()) {
      return shortage;
    } else if (!Nodes.isSelected(spec, node)) {
      return failed("NodeAffinity", "node(s) didn't match Pod's node affinity/selector");
    } else if (PodHostPort.of(pod).stream().anyMatch(this::isTaken)) {
      // A binding that timed out may be committed after the scheduler has given its port away.
      return failed("NodePorts", "node(s) didn't have free ports for the requested pod ports");
    }
    List<Tree> evicting =
        Nodes.taints(node).stream().filter(one -> one.text("effect").equals("NoExecute")).toList();
    return Nodes.tolerates(spec, evicting)
        ? Optional.empty()
        : failed("TaintToleration", "node(s) had taints that the pod didn't tolerate");
  }

  private static boolean bearsPressure(Tree pod) {
    return EvictionCandidate.isCritical(pod)
        || !pod.text("status.qosClass").equals("BestEffort")
        || Nodes.tolerates(
            pod.tree("spec"),
            List.of(Nodes.taint("node.kubernetes.io/memory-pressure", "NoSchedule")));
  }

  private boolean isTaken(PodHostPort port) {
    return others.stream().anyMatch(other -> port.isTakenBy(other.pod()));
  }

  Optional<PodFailure> shortage(Tree pod) {
    SortedMap<String, Quantity> requests = Pods.resources(pod, "requests");
    // An extended resource that the node does not list is taken to be the cluster's.
    Stream<String> extended =
        requests.keySet().stream()
            .filter(name -> !RESOURCES.contains(name))
            .filter(name -> !name.contains("/") || allocatable().get(name) != null);
    return shortage("pods", 1, others.size())
        .or(() ->
            Stream.concat(RESOURCES.stream(), extended)
                .filter(name -> amount(requests, name) > 0)
                .flatMap(name -> shortage(name, amount(requests, name), used(name)).stream())
                .findFirst());
  }

  private Optional<PodFailure> shortage(String resource, long requested, long used) {
    long capacity = amount(resource, Quantity.parse(allocatable().value(resource)));
    return used + requested <= capacity
        ? Optional.empty()
        : rejected(
            "OutOf" + resource,
            "Node didn't have enough resource: %s, requested: %s, used: %s, capacity: %s"
                .formatted(resource, requested, used, capacity));
  }

  private Tree allocatable() {
    return node.tree("status.allocatable");
  }

  private long used(String resource) {
    return others.stream().mapToLong(other -> amount(other.requests(), resource)).sum();
  }

  private static long amount(SortedMap<String, Quantity> requests, String resource) {
    return requests.containsKey(resource) ? amount(resource, requests.get(resource)) : 0;
  }

  private static long amount(String resource, Quantity quantity) {
    return resource.equals("cpu") ? quantity.millis() : quantity.units();
  }

  private static Optional<PodFailure> failed(String predicate, String cause) {
    return rejected(predicate, "Predicate " + predicate + " failed: " + cause);
  }

  private static Optional<PodFailure> rejected(String reason, String message) {
    return Optional.of(new PodFailure(PodFailure.Cause.ADMISSION, reason, message));
  }
}
