package dev.swarmsim.kubernetes.kubelet;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.Comparator;
import java.util.List;

/** A pod with the memory that its containers use, and its rank for an eviction. */
record EvictionCandidate(PodWorker worker, List<PodRuntime.MemoryUse> uses) {
  private static final long CRITICAL_PRIORITY = 2_000_000_000;

  /**
   * The order of eviction: pods without statistics, then those that use more than they request,
   * then the lowest priority, then the largest use above the request.
   */
  static final Comparator<EvictionCandidate> ORDER =
      Comparator.comparing((EvictionCandidate one) -> one.worker().isConnected())
          .thenComparing(one -> one.excessBytes() <= 0)
          .thenComparingLong(one -> one.worker().pod().number("spec.priority"))
          .thenComparingLong(one -> -one.excessBytes());

  /** Returns whether a pod has one of the two priority classes of the system. */
  static boolean isCritical(Tree pod) {
    return pod.number("spec.priority") >= CRITICAL_PRIORITY;
  }

  long bytes() {
    return uses.stream().mapToLong(PodRuntime.MemoryUse::bytes).sum();
  }

  boolean grows() {
    return uses.stream().anyMatch(PodRuntime.MemoryUse::grows);
  }

  private long excessBytes() {
    return bytes() - worker.requests().getOrDefault("memory", Quantity.ZERO).units();
  }

  /** Returns a sentence for each container that uses more than it requests. */
  String offenders() {
    var text = new StringBuilder();
    for (Tree container : Pods.allContainers(worker.pod())) {
      Quantity request = Quantity.parse(container.text("resources.requests.memory"));
      uses.stream()
          .filter(use -> use.container().equals(container.text("name")))
          .filter(use -> use.bytes() > request.units())
          .forEach(use ->
              text.append(
                  "Container %s was using %s, request is %s, has larger consumption of memory. "
                      .formatted(use.container(), Quantity.ofBytes(use.bytes()), request)));
    }
    return text.toString();
  }
}
