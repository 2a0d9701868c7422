package dev.swarmsim.simulator.docker.stackfile;

import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Mapping;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Scalar;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Sequence;
import dev.swarmsim.simulator.scenario.yaml.input.YamlParsers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Parses the first YAML document of a file, with the rules of Go's yaml.v3 for aliases, merge keys
 * and duplicate keys.
 */
final class ComposeYaml {
  private static final int MAX_DEPTH = 50;

  /** Maximum number of values that aliases may expand to. */
  private static final int MAX_ALIASED_VALUES = 400_000;

  /** A string counts as one more aliased value for each run of this many characters. */
  private static final int CHARACTERS_PER_VALUE = 100;

  private final String file;
  private final Iterator<Event> events;

  /** Values by anchor; empty while the value is still being parsed. */
  private final Map<String, Optional<ComposeValue>> anchors = new TreeMap<>();

  private final List<String> duplicates = new ArrayList<>();
  private Place firstDuplicate = Place.NOWHERE;
  private int aliasedValues;

  private ComposeYaml(String file, String text) {
    this.file = file;
    LoadSettings settings =
        LoadSettings.builder()
            .setLabel(file)
            .setUseMarks(true)
            // The source of the text limits its size; a small buffer would take quadratic time.
            .setCodePointLimit(Integer.MAX_VALUE)
            .setBufferSize(text.length() + 1)
            .build();
    this.events = YamlParsers.events(settings, text).iterator();
  }

  /**
   * Parses a compose file.
   *
   * @throws ComposeException if it is not a valid YAML mapping
   */
  static Mapping read(String file, String text) throws ComposeException {
    try {
      return new ComposeYaml(file, text).document();
    } catch (MarkedYamlEngineException e) {
      Place place = place(file, e.getProblemMark());
      throw new ComposeException(place, "yaml: line " + place.line() + ": " + e.getProblem());
    } catch (YamlEngineException e) {
      throw new ComposeException(new Place(file, 1, 1), "yaml: " + e.getMessage());
    }
  }

  private Mapping document() throws ComposeException {
    Event first = events.next();
    while (!(first instanceof NodeEvent) && events.hasNext()) {
      first = events.next();
    }
    if (!(first instanceof NodeEvent && value(first, 0) instanceof Mapping top)) {
      throw notMapping(place(first));
    }
    if (!duplicates.isEmpty()) {
      throw new ComposeException(
          firstDuplicate, "yaml: unmarshal errors:\n  " + String.join("\n  ", duplicates));
    }
    return top;
  }

  private ComposeValue value(Event event, int depth) throws ComposeException {
    Place place = place(event);
    checkDepth(depth, place);
    if (event instanceof AliasEvent alias) {
      return alias(alias.getAlias().getValue(), depth, place);
    }
    var anchor = ((NodeEvent) event).getAnchor();
    anchor.ifPresent(name -> anchors.put(name.getValue(), Optional.empty()));
    ComposeValue value =
        switch (event) {
          case ScalarEvent scalar -> scalar(scalar, place);
          case SequenceStartEvent start -> sequence(depth, place);
          default -> mapping(depth, place);
        };
    anchor.ifPresent(name -> anchors.put(name.getValue(), Optional.of(value)));
    return value;
  }

  private ComposeValue alias(String name, int depth, Place place) throws ComposeException {
    if (!anchors.containsKey(name)) {
      throw new ComposeException(place, "yaml: unknown anchor '" + name + "' referenced");
    }
    ComposeValue value =
        anchors
            .get(name)
            .orElseThrow(() ->
                new ComposeException(place, "yaml: anchor '" + name + "' value contains itself"));
    countExpansion(value, depth, place);
    return value;
  }

  /** Bounds the expanded size, which nested aliases increase exponentially. */
  private void countExpansion(ComposeValue value, int depth, Place place) throws ComposeException {
    checkDepth(depth, place);
    aliasedValues += 1 + ComposeValue.text(value).length() / CHARACTERS_PER_VALUE;
    if (aliasedValues > MAX_ALIASED_VALUES) {
      throw new ComposeException(place, "yaml: document contains excessive aliasing");
    }
    Collection<ComposeValue> children =
        switch (value) {
          case Scalar scalar -> List.of();
          case Sequence sequence -> sequence.items();
          case Mapping mapping -> mapping.entries().values();
        };
    for (ComposeValue child : children) {
      countExpansion(child, depth + 1, place);
    }
  }

  private static void checkDepth(int depth, Place place) throws ComposeException {
    if (depth > MAX_DEPTH) {
      throw new ComposeException(place, "yaml: nested more than " + MAX_DEPTH + " deep");
    }
  }

  private static Scalar scalar(ScalarEvent event, Place place) {
    boolean typed =
        event
            .getTag()
            .map(tag -> tag.matches("tag:yaml.org,2002:(int|float|bool|null|timestamp)"))
            .orElse(event.isPlain());
    return typed
        ? PlainScalars.resolve(event.getValue(), place)
        : Scalar.string(event.getValue(), place);
  }

  private Sequence sequence(int depth, Place place) throws ComposeException {
    List<ComposeValue> items = new ArrayList<>();
    for (Event next = events.next(); next instanceof NodeEvent; next = events.next()) {
      items.add(value(next, depth + 1));
    }
    return new Sequence(items, place);
  }

  private Mapping mapping(int depth, Place place) throws ComposeException {
    Map<String, ComposeValue> entries = new LinkedHashMap<>();
    Map<String, Place> seen = new TreeMap<>();
    for (Event next = events.next(); next instanceof NodeEvent; next = events.next()) {
      String key = key(next, depth);
      Place earlier = seen.putIfAbsent(key, place(next));
      if (earlier != null) {
        addDuplicate(key, place(next), earlier);
      }
      ComposeValue value = value(events.next(), depth + 1);
      if (key.equals("<<") && next instanceof ScalarEvent scalar && scalar.isPlain()) {
        inherit(value, entries);
      } else {
        entries.put(key, value);
      }
    }
    return new Mapping(entries, place);
  }

  private String key(Event event, int depth) throws ComposeException {
    if (value(event, depth + 1) instanceof Scalar key && key.type() == ComposeValue.Type.STRING) {
      return key.text();
    }
    throw depth == 0
        ? notMapping(place(event))
        : new ComposeException(
            place(event), "json: unsupported type: map[interface {}]interface {}");
  }

  private void addDuplicate(String key, Place place, Place earlier) {
    if (duplicates.isEmpty()) {
      firstDuplicate = place;
    }
    duplicates.add(
        "line %s: mapping key \"%s\" already defined at line %s"
            .formatted(place.line(), key, earlier.line()));
  }

  private static void inherit(ComposeValue from, Map<String, ComposeValue> entries)
      throws ComposeException {
    for (ComposeValue source : from instanceof Sequence list ? list.items() : List.of(from)) {
      if (!(source instanceof Mapping mapping)) {
        throw new ComposeException(
            source.place(), "yaml: map merge requires map or sequence of maps as the value");
      }
      mapping.entries().forEach(entries::putIfAbsent);
    }
  }

  private static ComposeException notMapping(Place place) {
    return new ComposeException(place, "top-level object must be a mapping");
  }

  private Place place(Event event) {
    return place(file, event.getStartMark());
  }

  private static Place place(String file, Optional<Mark> mark) {
    return mark.map(at -> new Place(file, at.getLine() + 1, at.getColumn() + 1))
        .orElse(new Place(file, 1, 1));
  }
}
