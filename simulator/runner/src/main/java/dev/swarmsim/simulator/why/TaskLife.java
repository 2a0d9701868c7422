package dev.swarmsim.simulator.why;

import java.util.List;

/**
 * History of one task.
 *
 * @param id the task's id
 * @param name {@code web.3}, or {@code web.w2} for a task of a global service
 * @param service the service's name
 * @param moments its events, in chronological order
 */
public record TaskLife(String id, String name, String service, List<Moment> moments) {
  /** Text of the event in which the managers delete a task. */
  static final String FORGOTTEN = "deleted from the store";

  public TaskLife {
    moments = List.copyOf(moments);
  }

  /** Returns whether the managers have deleted the task. */
  public boolean forgotten() {
    return !moments.isEmpty() && moments.getLast().what().equals(FORGOTTEN);
  }
}
