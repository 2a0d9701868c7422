package dev.swarmsim.simulator.swarm.outage;

import dev.swarmsim.simulator.outage.EventRecord;
import dev.swarmsim.simulator.outage.RealEvent;
import dev.swarmsim.simulator.text.json.JsonSearch;
import java.io.Reader;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the lines of {@code docker events}, as text or as JSON. */
final class DockerEventLines implements JsonSearch.Finds {
  static final String SERVICE_NAME = "com.docker.swarm.service.name";
  static final String TASK_ID = "com.docker.swarm.task.id";
  static final String TASK_NAME = "com.docker.swarm.task.name";
  static final String NODE_ID = "com.docker.swarm.node.id";

  private static final String START =
      "(\\d{4}-\\d\\d-\\d\\dT[\\d:.]{8,20}(?:Z|[+-]\\d\\d:\\d\\d))\\s+(node|service|container|network|image|volume|secret|config|daemon|plugin|builder)\\s+(health_status:"
          + " unhealthy|[\\w-]++)";

  /** Matches in any text with such events. */
  static final Pattern SIGN = Pattern.compile(START + "|timeNano\\\\*+\"\\s*:");

  private static final Pattern LINE =
      Pattern.compile(START + "(?::.*|\\s++(\\S++)(?:\\s++\\((.*)\\))?)$");
  private static final Pattern ATTRIBUTE = Pattern.compile("(?:^|, )([\\w.]++)=([^,]*+)");
  private static final Pattern CHANGE =
      Pattern.compile("(state|availability|role|replicas|image|updatestate)\\.(new|old)");

  private final EventRecord record;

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
    return event.kind()
        + " ("
        + String.join(", ", event.values()).replace("com.docker.swarm.", "")
        + ")";
  }

  static void read(String source, Reader text, EventRecord record) {
    JsonSearch.search(text, new DockerEventLines(record))
        .ifPresent(line -> record.damaged(source, "at line " + line));
  }

  @Override
  public boolean isKey(String key) {
    return key.equals("timeNano");
  }

  @Override
  public boolean mayBeIn(String text) {
    return SIGN.matcher(text).find();
  }

  @Override
  public boolean line(String text) {
    try {
      return addText(text);
    } catch (DateTimeException | ArithmeticException malformed) {
      return false;
    }
  }

  @Override
  public boolean object(Map<?, ?> event) {
    if (event.get("timeNano") instanceof Number nanos
        && event.get("Action") instanceof String action
        && event.get("Actor") instanceof Map<?, ?> actor) {
      // The action of an exec ends with its command, which may have a password.
      String kind = event.get("Type") + " " + action.replaceFirst("(?s):(?! unhealthy$).*", "");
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
    if (kind.matches("container (start|die|kill|health_status: unhealthy)")
        && attributes.containsKey(TASK_ID)
        && !"9".equals(attributes.get("signal"))) {
      List<String> pairs =
          Stream.of(SERVICE_NAME, NODE_ID, TASK_NAME, "image", "exitCode")
              .filter(attributes::containsKey)
              .map(key -> key + "=" + attributes.get(key))
              .toList();
      record.add(
          new RealEvent(nanos, kind, String.valueOf(attributes.get(TASK_ID)), pairs, 1, nanos));
    } else if (kind.matches("(node|service) (create|update|remove)")) {
      var pairs = new TreeSet<String>();
      attributes.forEach((key, value) -> {
        if (key.equals("name") || CHANGE.matcher(key.toString()).matches()) {
          pairs.add(key + "=" + value);
        }
      });
      record.add(new RealEvent(nanos, kind, id, List.copyOf(pairs), 1, nanos));
    } else {
      record.add(new RealEvent(nanos, kind, "", List.of(), 1, nanos));
    }
  }
}
