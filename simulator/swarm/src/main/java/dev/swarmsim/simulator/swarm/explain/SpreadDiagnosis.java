package dev.swarmsim.simulator.swarm.explain;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.placement.PlacementExplainer;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.run.explain.Conclusion;
import java.util.List;
import java.util.Optional;

/** Names the spread preferences that selected a task's node, and those that had no effect. */
final class SpreadDiagnosis {
  private SpreadDiagnosis() {}

  /** Returns one conclusion per preference; none if the task has no node. */
  static List<Conclusion> of(StoreView store, Service service, Task task) {
    return store.get(ObjectKind.NODE, task.getNodeId()).stream()
        .flatMap(node ->
            task.getSpec().getPlacement().getSpreadList().stream()
                .map(descriptor -> of(service, descriptor, node)))
        .toList();
  }

  private static Conclusion of(Service service, String descriptor, Node node) {
    String setting = "--placement-pref spread=" + descriptor;
    if (service.getSpec().hasGlobal() || service.getSpec().hasGlobalJob()) {
      return new Conclusion(
          "the preference is ignored in global mode", setting, "select nodes with --constraint");
    }
    Optional<String> value = PlacementExplainer.spreadValue(descriptor, node);
    if (value.isEmpty()) {
      return new Conclusion(
          "the preference is ignored, because it does not name a label",
          setting,
          "spread over node.labels.NAME or engine.labels.NAME");
    }
    return value.get().isEmpty()
        ? new Conclusion(
            "on a node without the label; such nodes form a group that gets an equal share of the"
                + " tasks",
            setting,
            "label every node, or exclude the unlabeled ones with --constraint")
        : new Conclusion(
            "placed so that each value of the label gets an equal share, regardless of its number"
                + " of nodes",
            setting,
            "change the preference or the labels, then move running tasks with docker service"
                + " update --force");
  }
}
