package dev.swarmsim.simulator.kube.explain;

import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.container.SharedMemory;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.run.explain.Conclusion;
import java.util.Optional;

/**
 * Explains what a lack of memory does: killed containers, evicted pods, and a node under pressure.
 */
final class MemoryReasons {
  private static final String SETTING = "--eviction-hard memory.available<100Mi";

  private MemoryReasons() {}

  /** Returns why a pod was evicted or rejected; empty for any other pod. */
  static Optional<Conclusion> ofPod(Tree pod) {
    String message = pod.text("status.message");
    if (!pod.text("status.reason").equals("Evicted")) {
      return Optional.empty();
    } else if (message.startsWith("Pod was rejected")) {
      return Optional.of(
          new Conclusion(
              "rejected by %s, which was short of memory".formatted(Pods.node(pod)),
              "a node under MemoryPressure admits no pod without requests and limits",
              "set resources.requests, or leave the choice of the node to the scheduler"));
    }
    int offenders = message.indexOf("Container ");
    return Optional.of(
        new Conclusion(
            "evicted, because %s ran out of memory: %s"
                .formatted(
                    Pods.node(pod),
                    offenders < 0
                        ? "it used no more than it requested, but no other pod ranked before it"
                        : message
                            .substring(offenders)
                            .replace(", has larger consumption of memory. ", "; ")
                            .replace("Container ", "container ")
                            .replaceFirst("; $", "")),
            SETTING + "; pods above their request go first, and among those the lowest priority",
            "request the memory that it uses, or set a limit. The failed pod stays until you delete"
                + " it"));
  }

  /**
   * Returns why a container was last killed for lack of memory. Its status says OOMKilled both at
   * its own limit and on a full node.
   *
   * @param state the start of the sentence
   */
  static Conclusion ofKill(KubeSoftware cluster, Tree pod, Tree status, String state) {
    String limit =
        Pods.allContainers(pod).stream()
            .filter(one -> one.text("name").equals(status.text("name")))
            .map(one -> one.tree("resources.limits").value("memory"))
            .findFirst()
            .orElse("");
    Optional<SharedMemory.Kill> shared =
        Optional.ofNullable(cluster.node(Pods.node(pod)))
            .flatMap(node -> node.host().lastMemoryKill(pod.uid(), status.text("name")));
    if (shared.isEmpty() && !limit.isEmpty()) {
      return new Conclusion(
          state + "; it was killed at its limit of memory",
          "resources.limits.memory: " + limit,
          "raise the limit");
    }
    return new Conclusion(
        "%s; the kernel killed it, because %s ran out of memory%s"
            .formatted(
                state,
                Pods.node(pod),
                shared
                    .map(kill ->
                        ": %d containers needed %s of %s, and this one %s"
                            .formatted(
                                kill.containers(),
                                size(kill.neededBytes()),
                                size(kill.totalBytes()),
                                size(kill.victimBytes())))
                    .orElse("")),
        "resources.requests.memory; the kernel takes the container that is furthest above its"
            + " request",
        "give the node's pods requests and limits that match what they use, or add memory");
  }

  private static Quantity size(long bytes) {
    return Quantity.ofBytes(Math.ceilDiv(bytes, 1 << 20) << 20);
  }

  /** Returns what memory pressure means for a node; empty if it has none. */
  static Optional<Conclusion> ofNode(Tree node) {
    return Optional.of(node)
        .filter(one -> Conditions.holds(one, "MemoryPressure"))
        .map(one ->
            new Conclusion(
                "%s has been short of memory, and gets no new pods until that is five minutes ago"
                    .formatted(one.name()),
                SETTING + ", --eviction-pressure-transition-period 5m",
                "wait; give its pods requests and limits that match what they use"));
  }
}
