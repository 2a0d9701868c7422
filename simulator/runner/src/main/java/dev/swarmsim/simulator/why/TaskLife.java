package dev.swarmsim.simulator.why;

import dev.swarmsim.simulator.explain.TaskHistory;
import java.util.List;

/**
 * History of one task.
 *
 * @deprecated use {@link TaskHistory}
 */
@Deprecated
public record TaskLife(String id, String name, String service, List<Moment> moments) {
  public TaskLife {
    moments = List.copyOf(moments);
  }

  static TaskLife of(TaskHistory task) {
    return new TaskLife(task.id(), task.name(), task.service(), Moment.of(task.events()));
  }

  public boolean forgotten() {
    return !moments.isEmpty() && moments.getLast().what().equals(TaskHistory.DELETED);
  }
}
