package dev.swarmsim.simulator.advice.swarm.outage;

import dev.swarmsim.simulator.advice.outage.EventRecord;
import dev.swarmsim.simulator.advice.outage.RealEvent;
import dev.swarmsim.simulator.base.text.json.JsonSearch;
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

  private static final String TYPES =
      "node|service|container|network|image|volume|secret|config|daemon|plugin|builder";
  private static final String OF_SWARM = "(node|service) (create|update|remove)";
  private static final String OF_TASKS = "container (start|die|kill|health_status: unhealthy)";
  private static final String START =
      "(\\d{4}-\\d\\d-\\d\\dT[\\d:.]{8,20}(?:Z|[+-]\\d\\d:\\d\\d))\\s+("
          + TYPES
          + ")\\s+(health_status: unhealthy|[\\w-]++)";

  /** Matches in any text with such events. */
  static final Pattern SIGN = Pattern.compile(START + "|timeNano\\\\*+\"\\s*:");

  /** Where an event begins, also in lines that were joined. */
  private static final Pattern BEFORE_START = Pattern.compile("(?=" + START + ")");

  /** Matches in what remains of an event that could become a step. */
  private static final Pattern FRAGMENT =
      Pattern.compile(
          "\\.(new|old) ?=|com\\.docker\\.swarm|\\b(node|service|container) ?\\w++"
              + " ?\\w{12}|\\bname=[^()]{0,500}+\\)$");

  private static final Pattern LINE =
      Pattern.compile(START + "(?::.*| ([^ (]++)(?: ?\\((.*)\\))?)");
  private static final Pattern ATTRIBUTE = Pattern.compile("([\\w.]++) ?=(.*)");
  private static final Pattern CHANGE =
      Pattern.compile("(state|availability|role|replicas|image|updatestate)\\.(new|old)");

  /** The attributes that dockerd gives a node or a service. */
  private static final Pattern SWARM_ATTRIBUTE =
      Pattern.compile(
          "name=\\S*|state\\.(new|old)=(unknown|down|ready|disconnected)"
              + "|availability\\.(new|old)=(active|pause|drain)|role\\.(new|old)=(manager|worker)"
              + "|replicas\\.(new|old)=\\d+|(image|leader|reachability)\\.(new|old)=\\S*"
              + "|updatestate\\.(new|old)=(unknown|updating|paused|completed|rollback_(started|paused|completed))");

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
    record.unread(source, JsonSearch.search(text, new DockerEventLines(record)));
  }

  @Override
  public boolean isKey(String key) {
    return key.equals("timeNano") || key.equals("Actor");
  }

  @Override
  public boolean mayBeIn(String text) {
    return SIGN.matcher(text).find();
  }

  @Override
  public boolean isFragment(String line) {
    return FRAGMENT.matcher(line).find();
  }

  @Override
  public boolean line(String text) {
    // The first part is the prefix of a log, if the line has one.
    String[] parts = BEFORE_START.split(" " + text.replaceAll("\\s+", " "), -1);
    boolean whole = parts.length > 1 && !isFragment(parts[0]);
    for (int i = 1; i < parts.length; i++) {
      try {
        whole &= addText(parts[i].strip());
      } catch (DateTimeException | ArithmeticException malformed) {
        whole = false;
      }
    }
    return whole;
  }

  @Override
  public boolean object(Map<?, ?> event) {
    if (event.get("timeNano") instanceof Number nanos
        && event.get("Action") instanceof String action
        && event.get("Actor") instanceof Map<?, ?> actor) {
      // The action of an exec ends with its command, which may have a password.
      String kind = event.get("Type") + " " + action.replaceFirst("(?s):(?! unhealthy$).*", "");
      return addEvent(
          nanos.longValue(),
          kind,
          String.valueOf(actor.get("ID")),
          actor.get("Attributes") instanceof Map<?, ?> attributes ? attributes : Map.of());
    }
    return false;
  }

  private boolean addText(String text) {
    Matcher line = LINE.matcher(text);
    if (!line.matches()) {
      return false;
    }
    var attributes = new TreeMap<String, String>();
    for (String part : Objects.requireNonNullElse(line.group(5), "").split(",", -1)) {
      Matcher pair = ATTRIBUTE.matcher(part.strip());
      if (pair.matches()) {
        attributes.putIfAbsent(pair.group(1), pair.group(2).strip());
      } else if (line.group(2).matches("node|service")) {
        // Only the labels of other objects can have commas.
        return false;
      }
    }
    long nanos = RealEvent.nanosOf(OffsetDateTime.parse(line.group(1)).toInstant());
    return addEvent(
        nanos,
        line.group(2) + " " + line.group(3),
        Objects.requireNonNullElse(line.group(4), ""),
        attributes);
  }

  /** Returns whether an event has the form in which dockerd writes those of its kind. */
  private static boolean isWhole(String kind, Map<?, ?> attributes) {
    if (kind.matches(OF_TASKS)) {
      return attributes.containsKey("name") || attributes.containsKey(TASK_ID);
    } else if (!kind.matches("(node|service) .*")) {
      return kind.matches("(" + TYPES + ") .*");
    }
    return kind.matches(OF_SWARM)
        && attributes.containsKey("name")
        && attributes.entrySet().stream()
            .allMatch(
                pair -> SWARM_ATTRIBUTE.matcher(pair.getKey() + "=" + pair.getValue()).matches());
  }

  /**
   * Adds an event, and returns whether it is whole. The other attributes of a container are its
   * labels, which may be private.
   */
  private boolean addEvent(long nanos, String kind, String id, Map<?, ?> attributes) {
    if (kind.matches(OF_TASKS)
        && attributes.containsKey(TASK_ID)
        && !"9".equals(attributes.get("signal"))) {
      List<String> pairs =
          Stream.of(SERVICE_NAME, NODE_ID, TASK_NAME, "image", "exitCode")
              .filter(attributes::containsKey)
              .map(key -> key + "=" + attributes.get(key))
              .toList();
      record.add(
          new RealEvent(nanos, kind, String.valueOf(attributes.get(TASK_ID)), pairs, 1, nanos));
    } else if (kind.matches(OF_SWARM)) {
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
    return isWhole(kind, attributes);
  }
}
