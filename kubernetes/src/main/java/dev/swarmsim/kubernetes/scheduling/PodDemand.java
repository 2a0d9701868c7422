package dev.swarmsim.kubernetes.scheduling;

import dev.swarmsim.kubernetes.object.PodHostPort;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a pod takes of a node.
 *
 * @param others the amounts of all resources but CPU and memory
 * @param ports its host ports, such as {@code 8080/TCP}
 */
record PodDemand(
    Tree pod,
    long cpuMillis,
    long memoryBytes,
    SortedMap<String, Long> others,
    List<String> ports) {
  static PodDemand of(Tree pod) {
    SortedMap<String, Quantity> requests = Pods.resources(pod, "requests");
    long cpu = Objects.requireNonNullElse(requests.remove("cpu"), Quantity.ZERO).millis();
    long memory = Objects.requireNonNullElse(requests.remove("memory"), Quantity.ZERO).units();
    var others = new TreeMap<String, Long>();
    requests.forEach((name, amount) -> others.put(name, amount.units()));
    return new PodDemand(
        pod,
        cpu,
        memory,
        others,
        PodHostPort.of(pod).stream().map(PodHostPort::withoutAddress).toList());
  }

  long priority() {
    return pod.number("spec.priority");
  }

  /** Returns the CPU for scores, in which a pod without a request counts as 100m. */
  long scoredCpuMillis() {
    return cpuMillis == 0 ? 100 : cpuMillis;
  }

  /** Returns the memory for scores, in which a pod without a request counts as 200 MiB. */
  long scoredMemoryBytes() {
    return memoryBytes == 0 ? 200L << 20 : memoryBytes;
  }
}
