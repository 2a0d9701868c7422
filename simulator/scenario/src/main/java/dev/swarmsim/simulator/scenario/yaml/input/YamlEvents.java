package dev.swarmsim.simulator.scenario.yaml.input;

import java.util.ArrayDeque;
import java.util.Queue;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.parser.Parser;

/** Replays parsed events to the composer, so that a text is scanned only once. */
final class YamlEvents implements Parser {
  private final Queue<Event> events = new ArrayDeque<>();

  void add(Event event) {
    events.add(event);
  }

  @Override
  public boolean checkEvent(Event.ID id) {
    return hasNext() && peekEvent().getEventId() == id;
  }

  @Override
  public Event peekEvent() {
    return events.element();
  }

  @Override
  public boolean hasNext() {
    return !events.isEmpty();
  }

  @Override
  public Event next() {
    return events.remove();
  }
}
