package dev.swarmsim.simulator.run.explain;

import java.util.List;

/**
 * History of one task.
 *
 * @param id the task's id
 * @param name {@code web.3}, or {@code web.w2} for a task of a global service
 * @param service the service's name
 * @param events its events, in chronological order
 */
public record TaskHistory(String id, String name, String service, List<HistoryEvent> events) {
  /** Text of the event in which the managers delete a task. */
  public static final String DELETED = "deleted from the store";

  public TaskHistory {
    events = List.copyOf(events);
  }

  /** Returns whether the managers have deleted the task. */
  public boolean deleted() {
    return !events.isEmpty() && events.getLast().what().equals(DELETED);
  }
}
