package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.engine.Lookup;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Lists and finds tasks (moby, daemon/cluster/tasks.go). */
public final class TaskBackend {
  /** The order of tasks in the log of a service. dockerd interleaves them in no defined order. */
  public static final Comparator<Task> LOG_ORDER =
      Comparator.comparingLong(Task::getSlot).thenComparing(Task::getId);

  private final ControlClient control;
  private final ServiceBackend services;
  private final NodeBackend nodes;

  TaskBackend(ControlClient control, ServiceBackend services, NodeBackend nodes) {
    this.control = control;
    this.services = services;
    this.nodes = nodes;
  }

  public CompletableFuture<List<Task>> list() {
    return ofServices(List.of());
  }

  /**
   * Returns the tasks of the services that these references may name; all tasks if there are none.
   */
  public CompletableFuture<List<Task>> ofServices(List<String> references) {
    return control
        .send(r -> r.getListTasksBuilder().addAllServices(references))
        .thenApply(reply -> reply.getTasks().getTasksList());
  }

  /** Returns the matching tasks. Also reads services and nodes, which the filter may name. */
  public CompletableFuture<List<Task>> list(TaskFilter filter) {
    record Names(List<Service> services, List<Node> nodes) {}
    List<String> named = filter.filters().get("service");
    return services
        .candidates(named)
        .thenCombine(nodes.list(), Names::new)
        .thenCombine(
            ofServices(named),
            (names, tasks) -> filter.select(tasks, names.services(), names.nodes()));
  }

  /** Finds a task by id, full name or id prefix. */
  public CompletableFuture<Task> find(String reference) {
    return list().thenApply(all -> Lookup.TASKS.find(all, reference));
  }
}
