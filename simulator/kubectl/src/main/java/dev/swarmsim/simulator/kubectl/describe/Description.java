package dev.swarmsim.simulator.kubectl.describe;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kubectl.text.TabbedText;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The description of one object while it is written, with the parts that all kinds share. */
final class Description {
  static final String NONE = "<none>";

  private static final int MAX_ANNOTATION = 140;
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM uuuu HH:mm:ss Z", Locale.US)
          .withZone(ZoneOffset.UTC);

  private final Tree object;
  private final Map<ApiKind, List<Tree>> related;
  private final long dateNanos;
  private final TabbedText text = new TabbedText();

  Description(Tree object, Map<ApiKind, List<Tree>> related, long dateNanos) {
    this.object = object;
    this.related = related;
    this.dateNanos = dateNanos;
  }

  Tree object() {
    return object;
  }

  Stream<Tree> related(ApiKind kind) {
    return related.get(kind).stream();
  }

  /** Returns the objects of a kind that this object controls. */
  Stream<Tree> controlled(ApiKind kind) {
    return related(kind).filter(other -> Owners.controller(other).text("uid").equals(object.uid()));
  }

  Description line(int level, String line) {
    text.line(level, line);
    return this;
  }

  Description field(int level, String name, Object value) {
    text.field(level, name, value);
    return this;
  }

  Description field(String name, Object value) {
    return field(0, name, value);
  }

  /** Adds a field if the object has a value at a path. */
  Description optional(String name, String path) {
    return object.has(path) ? field(name, object.at(path)) : this;
  }

  /** Adds a field with the value at a path, or else with a text for a missing one. */
  Description value(String name, String path, String missing) {
    return field(name, object.has(path) ? object.at(path) : missing);
  }

  Description names() {
    return field("Name", object.name()).optional("Namespace", "metadata.namespace");
  }

  Description created() {
    return field("CreationTimestamp", date(object.text("metadata.creationTimestamp")));
  }

  Description controller() {
    Tree owner = Owners.controller(object);
    return owner.isEmpty()
        ? this
        : field("Controlled By", owner.text("kind") + "/" + owner.text("name"));
  }

  Description metadata() {
    return labels("Labels", object.labels()).annotations("Annotations", object.annotations());
  }

  /** Adds a field with one value on each line. */
  Description list(String name, List<String> values) {
    return field(name, values.isEmpty() ? NONE : String.join("\n\t", values));
  }

  Description labels(String name, Tree labels) {
    return list(name, labels.keys().stream().map(key -> key + "=" + labels.value(key)).toList());
  }

  Description annotations(String name, Tree annotations) {
    var lines = new ArrayList<String>();
    for (String key :
        annotations.put("kubectl.kubernetes.io/last-applied-configuration", null).keys()) {
      String value = annotations.value(key).replaceFirst("\n\\z", "");
      if (value.length() + key.length() + 2 > MAX_ANNOTATION || value.contains("\n")) {
        lines.add(key + ":");
        value
            .lines()
            .forEach(line ->
                lines.add(
                    "  "
                        + (line.length() > MAX_ANNOTATION - 2
                            ? line.substring(0, MAX_ANNOTATION - 2) + "..."
                            : line)));
      } else {
        lines.add(key + ": " + value);
      }
    }
    return list(name, lines);
  }

  /** Adds a heading, which says so if nothing follows. */
  Description heading(int level, String name, boolean empty) {
    return empty ? field(level, name, NONE) : line(level, name + ":");
  }

  /** Adds the head of a table whose names are underlined. */
  Description tableHead(String names) {
    return line(1, names).line(1, names.replaceAll("[^\t]", "-"));
  }

  void events() {
    List<Tree> events =
        related(ApiKind.EVENT)
            // A kubelet gives the node's name as its uid, and knows a static pod by another.
            .filter(event ->
                List.of(object.uid(), object.name(), object.annotations().value(Pods.MIRROR))
                    .contains(event.text("involvedObject.uid")))
            .filter(event ->
                event.has("involvedObject.uid")
                    && event.text("involvedObject.kind").equals(object.text("kind")))
            .sorted(Comparator.comparing(event -> event.text("lastTimestamp")))
            .toList();
    heading(0, "Events", events.isEmpty());
    if (!events.isEmpty()) {
      line(1, "Type\tReason\tAge\tFrom\tMessage").line(1, "----\t------\t----\t----\t-------");
    }
    for (Tree event : events) {

      line(
          1,
          String.join(
              "\t",
              event.text("type"),
              event.text("reason"),
              lastSeen(event),
              event.text("source.component", event.text("reportingComponent")),
              event.text("message").strip()));
    }
  }

  String lastSeen(Tree event) {
    String first = age(event.text("eventTime", event.text("firstTimestamp")));
    long count = event.number("series.count", event.number("count"));
    String last = event.text("series.lastObservedTime", event.text("lastTimestamp"));
    return count > 1 ? "%s (x%d over %s)".formatted(age(last), count, first) : first;
  }

  String age(String time) {
    return time.isEmpty() ? "<unknown>" : Times.age(dateNanos - Times.parse(time));
  }

  static String date(String time) {
    return time.isEmpty()
        ? "Mon, 01 Jan 0001 00:00:00 +0000"
        : DATE.format(Instant.ofEpochSecond(0, Times.parse(time)));
  }

  static String inBrackets(List<String> values) {
    return "[" + String.join(" ", values) + "]";
  }

  /** Returns a map on one line, as in {@code a=b,c=d}. */
  static String pairs(Tree map) {
    return orNone(
        map.keys().stream()
            .map(key -> key + "=" + map.value(key))
            .collect(Collectors.joining(",")));
  }

  static String orNone(String text) {
    return text.isEmpty() ? NONE : text;
  }

  String unaligned() {
    return text.toString();
  }

  @Override
  public String toString() {
    return text.asDescription();
  }
}
