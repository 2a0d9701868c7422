package dev.swarmsim.scheduler.control;

import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.ControlRequest.ListTasks;
import dev.swarmsim.scheduler.model.ControlRequest.RemoveTask;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Lists and removes tasks (SwarmKit, {@code controlapi/task.go}). */
final class TaskControl {
  ControlReply list(StoreView view, ListTasks request) {
    return ControlReply.newBuilder()
        .setTasks(ControlReply.Tasks.newBuilder().addAllTasks(select(view, request)))
        .build();
  }

  private static List<Task> select(StoreView view, ListTasks request) {
    List<String> references = request.getServicesList();
    if (references.isEmpty()) {
      return view.all(ObjectKind.TASK);
    }
    List<Service> services = Candidates.of(view, ObjectKind.SERVICE, references);
    // Tasks outlast their service, and are then found by its id alone.
    return Stream.concat(references.stream(), services.stream().map(Service::getId))
        .distinct()
        .flatMap(id -> view.tasksOfService(id).stream())
        .sorted(Comparator.comparing(Task::getId))
        .toList();
  }

  /** Deletes a task immediately, in any state. Its orchestrator may replace it. */
  Write remove(RemoveTask request) {
    return new Write(
        "remove task " + request.getId(),
        tx -> {
          if (tx.get(ObjectKind.TASK, request.getId()).isEmpty()) {
            throw ControlException.notFound("task " + request.getId() + " not found");
          }
          tx.delete(ObjectKind.TASK, request.getId());
        },
        _ -> Write.DONE);
  }
}
