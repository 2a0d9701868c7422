package dev.swarmsim.simulator.run.diagram;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Bounded, numbered rows of a diagram recording. A row is the JSON {@code [time, kind, key,
 * value]}, with the time in microseconds.
 *
 * <p>A <em>state</em> row holds until the next row of its kind and key; null removes the key. An
 * <em>event</em> row stands alone. Frequent events such as heartbeats are <em>details</em> and have
 * their own budget, so that an idle swarm keeps its history. When old rows are dropped, the state
 * that they led to is kept.
 */
public final class DiagramRows {
  /** The most characters of a line or an error. */
  public static final int MAX_LINE_LENGTH = 500;

  private static final int ROW_OVERHEAD_BYTES = 80;
  private static final int DETAIL_BYTES = 120;

  /** Additional budget for each key, so that a large swarm has a history too. */
  private static final int BYTES_PER_KEY = 1024;

  /**
   * @param stateKey kind and key of a state row; empty for an event
   */
  private record Row(long number, long micros, String stateKey, boolean removes, String json) {
    int bytes() {
      return ROW_OVERHEAD_BYTES + stateKey.length() + json.length();
    }

    String kind() {
      int from = json.indexOf('"') + 1;
      return json.substring(from, json.indexOf('"', from));
    }
  }

  /** Most details are dropped unread, so their JSON is written only for a reader. */
  private record Detail(long number, long micros, String kind, Object key, Object value) {
    Row row() {
      return new Row(number, micros, "", false, json(micros, kind, key, Json.escaped(value)));
    }
  }

  private final long beganNanos;
  private final long maxBytes;
  private final Map<String, Map<String, String>> current = new HashMap<>();
  private final Map<String, Row> base = new HashMap<>();
  private final ArrayDeque<Row> history = new ArrayDeque<>();
  private final ArrayDeque<Detail> details = new ArrayDeque<>();
  private final Map<String, StateListener> listeners = new HashMap<>();
  private long historyBytes;

  private long keys;
  private long count;
  private long lastDropped;
  private long fromMicros;
  private long detailsFromMicros;
  private long nowMicros;

  public DiagramRows(long beganNanos, long maxBytes) {
    this.beganNanos = beganNanos;
    this.maxBytes = maxBytes;
  }

  /** Sets the time of the following rows. */
  public void advanceTo(long nanos) {
    nowMicros = Math.max(nowMicros, micros(nanos));
    if (count == 0) {
      fromMicros = nowMicros;
    }
  }

  /** Rounds up, so that a world that has run to a row's time contains that row's event. */
  public long micros(long nanos) {
    return Math.ceilDiv(nanos - beganNanos, 1_000);
  }

  /** Adds a state row, unless the value is unchanged. */
  public void set(String kind, String key, Object value) {
    String json = Json.escaped(value);
    String before = values(kind).put(key, json);
    if (!json.equals(before)) {
      keys += before == null ? 1 : 0;
      keep(new Row(++count, nowMicros, kind + " " + key, false, json(nowMicros, kind, key, json)));
      publish(kind, key, json);
    }
  }

  /** Sets the one listener of these kinds. */
  public void listen(List<String> kinds, StateListener listener) {
    for (String kind : kinds) {
      listeners.put(kind, listener);
      new TreeMap<>(values(kind)).forEach((key, json) -> publish(kind, key, json));
    }
  }

  private void publish(String kind, String key, String json) {
    StateListener listener = listeners.get(kind);
    if (listener != null) {
      listener.changed(nowMicros, kind, key, Json.parse(json));
    }
  }

  public boolean has(String kind, String key) {
    return values(kind).containsKey(key);
  }

  public void remove(String kind, String key) {
    if (values(kind).remove(key) != null) {
      keys--;
      keep(new Row(++count, nowMicros, kind + " " + key, true, json(nowMicros, kind, key, "null")));
      publish(kind, key, "null");
    }
  }

  /** Removes all keys of a kind except these. */
  public void retain(String kind, Set<String> kept) {
    values(kind).keySet().stream()
        .filter(key -> !kept.contains(key))
        .sorted()
        .toList()
        .forEach(key -> remove(kind, key));
  }

  public void event(String kind, Object key, Object value) {
    keep(new Row(++count, nowMicros, "", false, json(nowMicros, kind, key, Json.escaped(value))));
  }

  /** Adds a frequent event. Its key and value are immutable, and hold a few numbers and names. */
  public void detail(String kind, Object key, Object value) {
    details.add(new Detail(++count, nowMicros, kind, key, value));
    if (details.size() > maxBytes / 3 / DETAIL_BYTES) {
      detailsFromMicros = details.remove().micros();
    }
  }

  private Map<String, String> values(String kind) {
    return current.computeIfAbsent(kind, _ -> new HashMap<>());
  }

  private static String json(long micros, String kind, Object key, String value) {
    return "[" + micros + ",\"" + kind + "\"," + Json.escaped(key) + "," + value + "]";
  }

  private void keep(Row row) {
    history.add(row);
    historyBytes += row.bytes();
    while (historyBytes > maxBytes * 2 / 3 + keys * BYTES_PER_KEY) {
      dropOldest();
    }
  }

  /** Drops all events, and all states that no longer hold. */
  public void forgetPast() {
    while (!history.isEmpty()) {
      dropOldest();
    }
    details.clear();
    fromMicros = nowMicros;
  }

  private void dropOldest() {
    Row oldest = history.remove();
    historyBytes -= oldest.bytes();
    lastDropped = oldest.number();
    fromMicros = oldest.micros();
    if (oldest.removes()) {
      base.remove(oldest.stateKey());
    } else if (!oldest.stateKey().isEmpty()) {
      base.put(oldest.stateKey(), oldest);
    }
  }

  /** Returns the parsed rows of some kinds up to a time, without details. */
  public Stream<List<?>> read(Set<String> kinds, long untilMicros) {
    return Stream.concat(
            base.values().stream().sorted(Comparator.comparingLong(Row::number)), history.stream())
        .filter(row -> row.micros() <= untilMicros && kinds.contains(row.kind()))
        .map(row -> (List<?>) Json.parse(row.json()));
  }

  /** Returns the number of the last row that is not a detail. */
  public long lastChange() {
    return history.isEmpty() ? lastDropped : history.getLast().number();
  }

  /** Returns the rows after a number; all rows, marked {@code whole}, if some of those are gone. */
  public JsonObject after(long number) {
    boolean whole = number <= 0 || number < lastDropped || number > count;
    var rows = new ArrayList<Row>(whole ? base.values() : List.of());
    long known = whole ? 0 : number;
    for (Row row : history.reversed()) {
      if (row.number() <= known) {
        break;
      }
      rows.add(row);
    }
    for (Detail detail : details.reversed()) {
      if (detail.number() <= known) {
        break;
      }
      rows.add(detail.row());
    }
    rows.sort(Comparator.comparingLong(Row::number));
    return new JsonObject()
        .put("from", fromMicros)
        .put("detailsFrom", detailsFromMicros)
        .put("end", nowMicros)
        .put("last", count)
        .put("whole", whole)
        .put("rows", rows.stream().map(row -> new Json.Written(row.json())).toList());
  }

  /** Receives changes of state rows. */
  @FunctionalInterface
  public interface StateListener {
    /**
     * Called for each change.
     *
     * @param value parsed JSON; null if the key is removed
     */
    void changed(long micros, String kind, String key, Object value);
  }

  /** Cuts a long text, and marks the cut. */
  public static String shortened(String text, int maxLength) {
    return text.length() > maxLength ? text.substring(0, maxLength) + "..." : text;
  }
}
