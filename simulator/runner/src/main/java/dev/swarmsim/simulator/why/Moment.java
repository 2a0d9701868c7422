package dev.swarmsim.simulator.why;

import dev.swarmsim.simulator.explain.HistoryEvent;
import java.util.List;

/**
 * An event in the history of a task or service.
 *
 * @deprecated use {@link HistoryEvent}
 */
@Deprecated
public record Moment(long timeNanos, String what, String why) {
  static List<Moment> of(List<HistoryEvent> events) {
    return events.stream().map(e -> new Moment(e.timeNanos(), e.what(), e.why())).toList();
  }
}
