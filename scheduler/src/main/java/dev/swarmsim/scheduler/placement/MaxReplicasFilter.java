package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.model.Task;
import java.util.Optional;
import java.util.function.Predicate;

/** Rejects nodes that already have the service's maximum number of replicas per node. */
final class MaxReplicasFilter implements Filter {
  @Override
  public String name() {
    return "max replicas";
  }

  @Override
  public Optional<Predicate<NodeUsage>> forTask(Task task) {
    long max = task.getSpec().getPlacement().getMaxReplicas();
    if (max == 0) {
      return Optional.empty();
    }
    return Optional.of(info -> info.activeTasksOf(task.getServiceId()) < max);
  }

  @Override
  public String detail(Task task, NodeUsage info) {
    return "tasks of the service on this node: "
        + info.activeTasksOf(task.getServiceId())
        + " (limit "
        + task.getSpec().getPlacement().getMaxReplicas()
        + ")";
  }

  /** Returns Docker's message verbatim, including its typo. It has no node count. */
  @Override
  public String explain(int nodes) {
    return "max replicas per node limit exceed";
  }
}
