package dev.swarmsim.simulator.outage;

import dev.swarmsim.simulator.imported.ImportException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Collects events in any order, and drops repetitions. Of most kinds it keeps only a count. */
public final class EventRecord {
  private static final int MAX_EVENTS = 2_000_000;
  private static final int MAX_KINDS = 1_000;
  private static final int MAX_LISTED_KINDS = 40;

  /** Longer than any valid name with its namespace, and any image with its digest. */
  private static final int MAX_TEXT_LENGTH = 500;

  private final List<RealEvent> kept = new ArrayList<>();
  private final Map<String, Integer> counts = new TreeMap<>();
  private final List<String> notes = new ArrayList<>();

  /** A hash of each event so far; never iterated. */
  private final Set<Long> known = new HashSet<>();

  /**
   * Adds an event.
   *
   * @param values empty if the event is only to be counted
   */
  public void add(long nanos, String kind, String object, Optional<List<String>> values) {
    long hash = nanos;
    for (char next : (kind + " " + object + " " + values).toCharArray()) {
      hash = (hash ^ next) * 0x100000001b3L; // FNV-1a
    }
    if (!known.add(hash)) {
      return;
    } else if (known.size() > MAX_EVENTS) {
      throw new ImportException(
          "there are more than 2,000,000 events, swarmsim's limit; save only the time of the"
              + " outage");
    }
    String name =
        values.isPresent() || counts.containsKey(kind) || counts.size() < MAX_KINDS
            ? shared(kind)
            : "other kinds";
    counts.merge(name, 1, Integer::sum);
    values.ifPresent(
        texts ->
            kept.add(
                new RealEvent(
                    nanos,
                    name,
                    shared(object),
                    List.copyOf(texts.stream().map(EventRecord::shared).toList()))));
  }

  private static String shared(String text) {
    return (text.length() > MAX_TEXT_LENGTH ? text.substring(0, MAX_TEXT_LENGTH) + " ..." : text)
        .intern();
  }

  /** Adds a sentence about input that could not be read. */
  public void note(String text) {
    notes.add(text);
  }

  public List<String> notes() {
    return List.copyOf(notes);
  }

  public int size() {
    return known.size();
  }

  /** Returns the kept events in order of time. */
  public List<RealEvent> events() {
    kept.sort(RealEvent.ORDER);
    return Collections.unmodifiableList(kept);
  }

  /**
   * Lists the kinds with their counts, the most frequent first, without the events that were used.
   */
  public String countsWithout(Collection<RealEvent> used) {
    var left = new TreeMap<>(counts);
    used.forEach(
        event ->
            left.computeIfPresent(event.kind(), (kind, count) -> count == 1 ? null : count - 1));
    var kinds = new ArrayList<>(left.keySet());
    kinds.sort(Comparator.comparingInt(kind -> -left.get(kind)));
    var parts = new ArrayList<String>();
    int others = 0;
    for (String kind : kinds) {
      if (parts.size() < MAX_LISTED_KINDS) {
        parts.add(kind + " (" + left.get(kind) + ")");
      } else {
        others += left.get(kind);
      }
    }
    return String.join(", ", parts) + (others > 0 ? ", rarer kinds (" + others + ")" : "");
  }
}
