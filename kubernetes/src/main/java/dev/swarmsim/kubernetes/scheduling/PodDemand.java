package dev.swarmsim.kubernetes.scheduling;

import dev.swarmsim.kubernetes.object.PodHostPort;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a pod takes of a node.
 *
 * @param scoredCpuMillis the CPU for scores, in which a container without a request counts as 100m
 * @param scoredMemoryBytes likewise with 200 MiB
 * @param others the amounts of all resources but CPU and memory
 * @param terms its affinities and anti-affinities to other pods
 */
record PodDemand(
    Tree pod,
    long priority,
    long cpuMillis,
    long memoryBytes,
    long scoredCpuMillis,
    long scoredMemoryBytes,
    SortedMap<String, Long> others,
    List<PodHostPort> ports,
    List<AffinityTerm> terms) {

  static PodDemand of(Tree pod) {
    SortedMap<String, Quantity> requests = Pods.resources(pod, "requests");
    SortedMap<String, Quantity> scored =
        Pods.resources(
            pod.edit("spec.containers", PodDemand::withScoredRequests)
                .edit("spec.initContainers", PodDemand::withScoredRequests),
            "requests");
    var others = new TreeMap<String, Long>();
    requests.forEach((name, amount) -> others.put(name, amount.units()));
    others.remove("cpu");
    others.remove("memory");
    others.values().removeIf(amount -> amount == 0);
    return new PodDemand(
        pod,
        pod.number("spec.priority"),
        requests.getOrDefault("cpu", Quantity.ZERO).millis(),
        requests.getOrDefault("memory", Quantity.ZERO).units(),
        scored.getOrDefault("cpu", Quantity.ZERO).millis(),
        scored.getOrDefault("memory", Quantity.ZERO).units(),
        others,
        PodHostPort.of(pod),
        AffinityTerm.of(pod));
  }

  private static Tree withScoredRequests(Tree container) {
    return container
        .withDefault("resources.requests.cpu", "100m")
        .withDefault("resources.requests.memory", "200Mi");
  }

  /** Returns the same demand for a pod that differs only in one field of its metadata. */
  PodDemand withMetadata(String field, String value) {
    return new PodDemand(
        pod.with("metadata." + field, value),
        priority,
        cpuMillis,
        memoryBytes,
        scoredCpuMillis,
        scoredMemoryBytes,
        others,
        ports,
        terms);
  }

  String uid() {
    return pod.uid();
  }
}
