package dev.swarmsim.simulator.kube.diagram;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.run.diagram.DiagramRows;
import dev.swarmsim.simulator.run.diagram.DiagramWorkloads;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Writes the workloads that are known only from their pods: static pods, custom resources, and
 * kinds that an import lacks.
 */
final class InferredWorkloads {
  private final DiagramRows rows;
  private final DiagramWorkloads workloads;

  /** The workload of each pod, by uid; looked up only. */
  private final Map<String, String> names = new HashMap<>();

  /** The number of pods of each workload; looked up only. */
  private final Map<String, Integer> counts = new HashMap<>();

  private final Predicate<String> stored;

  /**
   * @param stored whether a workload is drawn from its own object
   */
  InferredWorkloads(DiagramRows rows, DiagramWorkloads workloads, Predicate<String> stored) {
    this.rows = rows;
    this.workloads = workloads;
    this.stored = stored;
  }

  /** Returns whether a pod that exists belongs to such a workload. */
  boolean add(Tree pod) {
    String name = PodNames.workload(pod);
    String kind = Owners.controller(pod).text("kind");
    if (stored.test(name) || kind.isEmpty()) {
      return false;
    }
    // The pods of a deleted workload must not bring it back.
    if (!pod.isDeleting() && names.putIfAbsent(pod.uid(), name) == null) {
      counts.merge(name, 1, Integer::sum);
      workloads.service(name, OptionalLong.empty());
      rows.set(
          "service",
          name,
          new JsonObject()
              .put("name", name)
              .put("image", KubeWorkloads.image(pod))
              .put(
                  "mode", ApiKind.NODE.controls(pod) ? "static pod" : kind.toLowerCase(Locale.ROOT))
              .put("inferred", true)
              .put("replicas", 0)
              .put("group", pod.namespace())
              .put("update", "")
              .put("networks", List.of())
              .put("ports", List.of())
              .build());
    }
    return names.containsKey(pod.uid());
  }

  void remove(Tree pod) {
    String name = names.remove(pod.uid());
    if (name != null
        && counts.compute(name, (_, count) -> count == 1 ? null : count - 1) == null
        && !stored.test(name)) {
      rows.remove("service", name);
      workloads.serviceRemoved(name);
    }
  }
}
