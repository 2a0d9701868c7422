package dev.swarmsim.simulator.report;

import dev.swarmsim.simulator.explain.HistoryEvent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Assigns indexes to the machines, services and repeated texts in a timeline's JSON. */
final class Numbering {
  private static final long NANOS_PER_MICRO = 1_000;

  private final long beganNanos;
  private final Map<String, Integer> nodes = new LinkedHashMap<>();
  private final Map<String, Integer> services = new LinkedHashMap<>();
  private final Map<String, Integer> texts = new LinkedHashMap<>();

  Numbering(RunTimeline timeline) {
    beganNanos = timeline.beganNanos();
    timeline.nodes().forEach(node -> nodes.put(node.name(), nodes.size()));
    timeline.services().forEach(service -> services.put(service.name(), services.size()));
  }

  /** Returns the machine names in index order. */
  List<String> nodeNames() {
    return List.copyOf(nodes.keySet());
  }

  boolean knows(String node) {
    return nodes.containsKey(node);
  }

  /** Returns a machine's index; -1 if it is unknown. */
  int node(String name) {
    return nodes.getOrDefault(name, -1);
  }

  /** Returns the indexes of the given machines, skipping unknown ones. */
  List<Integer> all(List<String> names) {
    return names.stream().filter(this::knows).map(this::node).toList();
  }

  /** Returns a service's index; 0 if it is unknown. */
  int service(String name) {
    return services.getOrDefault(name, 0);
  }

  /** Returns a text's index, assigning one if necessary. */
  int text(String text) {
    return texts.computeIfAbsent(text, unused -> texts.size());
  }

  /** Returns all texts in index order. */
  List<String> texts() {
    return List.copyOf(texts.keySet());
  }

  /** Flattens events into triples of time, text and reason. */
  List<Object> events(List<HistoryEvent> events) {
    var flat = new ArrayList<>();
    for (HistoryEvent time : events) {
      flat.addAll(row(time(time.timeNanos()), text(time.what()), text(time.why())));
    }
    return flat;
  }

  /** Returns a list that, unlike {@code List.of}, allows nulls. */
  static List<Object> row(Object... values) {
    return Arrays.asList(values);
  }

  /** Converts a virtual time to microseconds since the start of the run. */
  long time(long nanos) {
    return micros(nanos - beganNanos);
  }

  /** Converts an optional virtual time likewise; -1 if it is empty. */
  long timeOrNever(OptionalLong nanos) {
    return nanos.isPresent() ? time(nanos.getAsLong()) : -1;
  }

  static long micros(long nanos) {
    // Rounded up like the diagram's rows, so that an event has one time in the whole page.
    return Math.ceilDiv(nanos, NANOS_PER_MICRO);
  }

  static Long orNull(OptionalLong nanos) {
    return nanos.isPresent() ? micros(nanos.getAsLong()) : null;
  }
}
