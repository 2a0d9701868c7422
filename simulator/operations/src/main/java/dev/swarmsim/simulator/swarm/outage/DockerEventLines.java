package dev.swarmsim.simulator.swarm.outage;

import dev.swarmsim.simulator.outage.EventRecord;
import dev.swarmsim.simulator.outage.RealEvent;
import dev.swarmsim.simulator.text.Prose;
import dev.swarmsim.simulator.text.json.Json;
import dev.swarmsim.simulator.text.json.JsonException;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the lines of {@code docker events}, as text or as JSON. */
final class DockerEventLines {
  static final String SERVICE_NAME = "com.docker.swarm.service.name";
  static final String TASK_ID = "com.docker.swarm.task.id";
  static final String NODE_ID = "com.docker.swarm.node.id";

  private static final String START =
      "(\\d{4}-\\d\\d-\\d\\dT[\\d:.]{8,20}(?:Z|[+-]\\d\\d:\\d\\d))\\s+(node|service|container|network|image|volume|secret|config|daemon|plugin|builder)\\s+([\\w-]++)";

  /** Matches in any text with such events. */
  static final Pattern SIGN = Pattern.compile(START + "|\"timeNano\"\\s*:");

  private static final Pattern LINE =
      Pattern.compile(START + "(?::.*|\\s++(\\S++)(?:\\s++\\((.*)\\))?)$");
  private static final Pattern ATTRIBUTE = Pattern.compile("(?:^|, )([\\w.]++)=([^,]*+)");
  private static final Pattern CHANGE =
      Pattern.compile("(state|availability|role|replicas|image|updatestate)\\.(new|old)");
  private static final int MAX_EVENT_LENGTH = 1 << 20;

  private final EventRecord record;
  private int unreadable;

  private DockerEventLines(EventRecord record) {
    this.record = record;
  }

  /** Returns an attribute of an event that this class has read; empty if it has none. */
  static String attribute(RealEvent event, String name) {
    for (String pair : event.values()) {
      if (pair.startsWith(name + "=")) {
        return pair.substring(name.length() + 1);
      }
    }
    return "";
  }

  /** Returns an event as docker prints it, without its time and id. */
  static String evidence(RealEvent event) {
    return event.kind() + " (" + String.join(", ", event.values()) + ")";
  }

  static void read(String source, Reader text, EventRecord record) {
    var lines = new DockerEventLines(record);
    try {
      lines.split(text);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    if (lines.unreadable > 0) {
      record.note(
          "left out: %s of %s without a whole event"
              .formatted(Prose.count(lines.unreadable, "line"), source));
    }
  }

  /**
   * An event has one line, unless jq has indented it: it then ends with a brace at the same depth.
   */
  private void split(Reader text) throws IOException {
    var event = new StringBuilder();
    String closing = "";
    char[] buffer = new char[1 << 14];
    for (int count = text.read(buffer); count >= 0; count = text.read(buffer)) {
      for (int i = 0; i < count; i++) {
        if (buffer[i] == '\n' || buffer[i] == '\r') {
          if (closing.isEmpty() && event.toString().strip().equals("{")) {
            closing = "\n" + event.substring(0, event.indexOf("{")) + "}";
          } else if (event.indexOf(closing, event.length() - closing.length() - 1) >= 0
              || event.length() >= MAX_EVENT_LENGTH) {
            add(event.toString().strip());
            event.setLength(0);
            closing = "";
            continue;
          }
        }
        if (event.length() < MAX_EVENT_LENGTH && buffer[i] != '\ufeff') {
          event.append(buffer[i]);
        }
      }
    }
    add(event.toString().strip());
  }

  private void add(String text) {
    try {
      if (text.length() > 1 && !(text.startsWith("{") ? addJson(text) : addText(text))) {
        unreadable++;
      }
    } catch (JsonException | DateTimeException | ArithmeticException malformed) {
      unreadable++;
    }
  }

  private boolean addJson(String text) {
    if (Json.parseWhole(text.endsWith(",") ? text.substring(0, text.length() - 1) : text)
            instanceof Map<?, ?> event
        && event.get("timeNano") instanceof Number nanos
        && event.get("Action") instanceof String action
        && event.get("Actor") instanceof Map<?, ?> actor) {
      // The action of an exec ends with its command, which may have a password.
      String kind = event.get("Type") + " " + action.replaceFirst("(?s):.*", "");
      addEvent(
          nanos.longValue(),
          kind,
          String.valueOf(actor.get("ID")),
          actor.get("Attributes") instanceof Map<?, ?> attributes ? attributes : Map.of());
      return true;
    }
    return false;
  }

  private boolean addText(String text) {
    Matcher line = LINE.matcher(text);
    if (!line.find()) {
      return false;
    }
    var attributes = new TreeMap<String, String>();
    ATTRIBUTE
        .matcher(Objects.requireNonNullElse(line.group(5), ""))
        .results()
        .forEach(pair -> attributes.putIfAbsent(pair.group(1), pair.group(2)));
    if (attributes.isEmpty() && line.group(2).matches("node|service")) {
      return false;
    }
    long nanos = RealEvent.nanosOf(OffsetDateTime.parse(line.group(1)).toInstant());
    addEvent(
        nanos,
        line.group(2) + " " + line.group(3),
        Objects.requireNonNullElse(line.group(4), ""),
        attributes);
    return true;
  }

  /** The other attributes of a container are its labels, which may be private. */
  private void addEvent(long nanos, String kind, String id, Map<?, ?> attributes) {
    if ((kind.equals("container start") || kind.equals("container die"))
        && attributes.containsKey(TASK_ID)) {
      List<String> pairs =
          Stream.of(SERVICE_NAME, NODE_ID).map(key -> key + "=" + attributes.get(key)).toList();
      record.add(nanos, kind, String.valueOf(attributes.get(TASK_ID)), Optional.of(pairs));
    } else if (kind.matches("(node|service) (create|update|remove)")) {
      var pairs = new TreeSet<String>();
      attributes.forEach(
          (key, value) -> {
            if (key.equals("name") || CHANGE.matcher(key.toString()).matches()) {
              pairs.add(key + "=" + value);
            }
          });
      record.add(nanos, kind, id, Optional.of(List.copyOf(pairs)));
    } else {
      record.add(nanos, kind, "", Optional.empty());
    }
  }
}
