package dev.swarmsim.simulator.lessons;

import dev.swarmsim.simulator.report.DiagramLayer;
import dev.swarmsim.simulator.scenario.expression.Vocabulary;
import dev.swarmsim.simulator.scenario.read.DocumentValue;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads what directs the page: beats, stops and layers. */
final class BeatReader {
  private static final int MAX_BEATS = 20;
  private static final int MAX_POINTS = 9;
  private static final List<String> LAYERS =
      Stream.of(DiagramLayer.values()).map(DiagramLayer::word).toList();
  private static final List<String> EVENTS =
      Stream.of(Stop.Event.values()).map(Stop.Event::word).toList();

  private static final Pattern MANAGER = Pattern.compile("\\b(m|cp)[0-9]+\\b");
  private static final Pattern MANAGER_IN_TEXT = Pattern.compile("\\$\\{[^}]*" + MANAGER);

  private BeatReader() {}

  /** Reads a text, a beat, or a list of these. */
  static List<Beat> beats(Optional<DocumentValue> list) {
    return list.stream()
        .flatMap(items -> items.items("a beat", 1, MAX_BEATS).stream())
        .map(item -> {
          if (!item.keys().isEmpty()) {
            item.checkKeys("say", "point", "layers", "holds", "in");
          }
          return beat(item, false);
        })
        .toList();
  }

  static List<Stop> stops(Optional<DocumentValue> list) {
    return list.stream()
        .flatMap(items -> items.items("a stop", 1, MAX_BEATS).stream())
        .filter(item -> item.checkKeys("event", "when", "say", "point", "layers", "holds", "in"))
        .map(BeatReader::stop)
        .toList();
  }

  static Optional<List<DiagramLayer>> layers(DocumentValue mapping) {
    return mapping
        .get("layers")
        .map(list -> words(list, "a layer", LAYERS, 0, List.of(DiagramLayer.values())));
  }

  /** Returns whether a mapping has {@code in: swarm}. */
  static boolean beside(DocumentValue item) {
    if (item.get("in").flatMap(value -> value.oneOf(List.of("swarm"))).isEmpty()) {
      return false;
    }
    for (String key : List.of("say", "holds", "when", "until", "if")) {
      item.get(key)
          .filter(value ->
              value
                  .text()
                  .filter(
                      text -> (key.equals("say") ? MANAGER_IN_TEXT : MANAGER).matcher(text).find())
                  .isPresent())
          .ifPresent(value ->
              value.reject(
                  "a condition about the swarm cannot name a manager; use leader, writable or"
                      + " managers-up"));
    }
    return true;
  }

  private static Stop stop(DocumentValue item) {
    Optional<DocumentValue> events = item.get("event");
    if (events.isEmpty() && item.get("when").isEmpty()) {
      item.reject("a stop needs \"event\" or \"when\": the moment at which playback stops");
    }
    if (events.isPresent() && item.get("in").isPresent()) {
      item.reject("events are those of Kubernetes; a stop with \"in\" needs \"when\"");
    }
    return new Stop(
        beat(item, events.isPresent()),
        events
            .map(list -> words(list, "an event", EVENTS, 1, List.of(Stop.Event.values())))
            .orElse(List.of()),
        item.get("when").flatMap(DocumentValue::condition));
  }

  private static Beat beat(DocumentValue item, boolean hasWho) {
    Optional<DocumentValue> text = item.keys().isEmpty() ? Optional.of(item) : item.need("say");
    return new Beat(
        item.line(),
        text.map(value -> LessonText.read(value, hasWho)).orElse(LessonText.NONE),
        item.get("point").stream()
            .flatMap(list -> list.items("a thing to point at", 1, MAX_POINTS).stream())
            .flatMap(value -> pointer(value, hasWho).stream())
            .toList(),
        layers(item),
        item.get("holds").flatMap(DocumentValue::condition),
        beside(item));
  }

  private static Optional<Pointer> pointer(DocumentValue value, boolean hasWho) {
    Optional<String> text = value.text();
    List<String> machines = value.vocabulary().map(Vocabulary::nodes).orElse(List.of());
    Optional<Pointer> pointer = text.flatMap(words -> Pointer.parse(words, machines));
    if (text.isPresent() && pointer.isEmpty()) {
      value.reject(
          "point at a machine, task or service by its name, or at leader, zone a, network front,"
              + " service db, quorum, log, visitors or operator");
    } else if (!hasWho && text.equals(Optional.of(LessonText.WHO))) {
      value.reject(LessonText.WHO_NEEDS_EVENT);
    }
    return pointer;
  }

  private static <T> List<T> words(
      DocumentValue list, String itemName, List<String> words, int min, List<T> meanings) {
    return list.items(itemName, min, words.size()).stream()
        .flatMap(item -> item.oneOf(words).stream())
        .map(word -> meanings.get(words.indexOf(word)))
        .toList();
  }
}
