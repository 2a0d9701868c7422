package dev.swarmsim.sweep;

import dev.swarmsim.server.observed.ApiCall;
import dev.swarmsim.server.observed.ObjectName;
import dev.swarmsim.server.observed.ObservedObject;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the runs without faults agree on, and the comparison of another run with that. Immutable.
 */
final class Baseline {
  /** Shorter random values could be equal by accident. */
  private static final int MIN_COPIED_LENGTH = 6;

  private static final int MAX_SHOWN_LENGTH = 80;

  private record Field(ObjectName object, String path) {
    boolean isContent() {
      return path.equals(ObservedObject.CONTENT) || path.startsWith(ObservedObject.CONTENT + ".");
    }

    boolean isSecret() {
      return object.kind().equals("secret") && isContent();
    }

    @Override
    public String toString() {
      return object + ":" + path;
    }
  }

  private record Place(int phase, Field field) {}

  private record Pair(Map<String, String> clean, Map<String, String> found) {
    List<String> differingPaths() {
      return clean.equals(found)
          ? List.of()
          : Stream.concat(clean.keySet().stream(), found.keySet().stream())
              .distinct()
              .filter(path -> !Objects.equals(clean.get(path), found.get(path)))
              .sorted()
              .toList();
    }
  }

  private final List<List<Rest>> runs;
  private final ChanceNames names;
  private final List<EffectComparison> effects = new ArrayList<>();

  /** The fields that differ by chance, and whether they may also be absent. */
  private final Map<Field, Boolean> chance = new LinkedHashMap<>();

  /** For a field that differs by chance, the place that has the same value in every run. */
  private final Map<Place, Place> copies = new LinkedHashMap<>();

  /** Learns from the rests of several runs. */
  Baseline(List<List<Rest>> runs) {
    this.runs = runs;
    this.names = new ChanceNames(runs.stream().map(Baseline::namesIn).toList());
    for (List<Rest> run : runs) {
      for (int phase = 0; phase < run.size(); phase++) {
        var found = names.group(run.get(phase).objects());
        names
            .group(rest(phase).objects())
            .forEach((name, clean) -> {
              for (Pair pair : pairs(clean, found.getOrDefault(name, List.of()))) {
                pair.differingPaths()
                    .forEach(path ->
                        chance.merge(
                            new Field(name, path),
                            !pair.clean.containsKey(path) || !pair.found.containsKey(path),
                            Boolean::logicalOr));
              }
            });
      }
    }
    learnCopies();
    for (int phase = 0; phase < phases(); phase++) {
      effects.add(new EffectComparison(rests(phase), names));
    }
  }

  private static Set<ObjectName> namesIn(List<Rest> run) {
    var all = new HashSet<ObjectName>();
    for (Rest rest : run) {
      rest.objects().forEach(object -> all.add(object.name()));
      rest.requests().forEach(request -> all.add(request.call().object()));
      rest.effects().keySet().forEach(effect -> all.add(effect.object()));
    }
    return all;
  }

  /**
   * A generated password or name is chance, but its copies must agree, and a secret must keep its
   * content. Other equal values may well diverge after a restart, such as the id of the process
   * that wrote two objects.
   */
  private void learnCopies() {
    List<Map<Place, String>> values = runs.stream().map(this::chanceValues).toList();
    var equal = new LinkedHashMap<List<String>, List<Place>>();
    for (Place place : values.getFirst().keySet()) {
      List<String> all = values.stream().map(run -> run.getOrDefault(place, "")).toList();
      if (all.stream().filter(value -> value.length() >= MIN_COPIED_LENGTH).distinct().count()
          == runs.size()) {
        equal.computeIfAbsent(all, _ -> new ArrayList<>()).add(place);
      }
    }
    for (List<Place> places : equal.values()) {
      for (Place copy : places) {
        places.stream()
            .filter(source ->
                source.phase == copy.phase
                    ? source.field.isContent() || source.field.path.equals("name")
                    : source.phase < copy.phase
                        && source.field.equals(copy.field)
                        && source.field.isSecret())
            .findFirst()
            .ifPresent(source -> copies.put(copy, source));
      }
    }
  }

  private Map<Place, String> chanceValues(List<Rest> run) {
    var values = new LinkedHashMap<Place, String>();
    for (int phase = 0; phase < run.size() && !chance.isEmpty(); phase++) {
      var groups = names.group(run.get(phase).objects());
      for (Field field : chance.keySet()) {
        List<Map<String, String>> objects = groups.getOrDefault(field.object, List.of());
        if (objects.size() == 1 && objects.getFirst().containsKey(field.path)) {
          values.put(new Place(phase, field), objects.getFirst().get(field.path));
        }
      }
    }
    return values;
  }

  /**
   * Pairs each object with the most similar one of the same generated name; none if their numbers
   * differ.
   */
  private static List<Pair> pairs(
      List<Map<String, String>> clean, List<Map<String, String>> found) {
    var left = new ArrayList<>(found);
    var pairs = new ArrayList<Pair>();
    for (int i = 0; i < clean.size() && clean.size() == found.size(); i++) {
      Map<String, String> one = clean.get(i);
      pairs.add(
          left.stream()
              .map(other -> new Pair(one, other))
              .min(Comparator.comparingInt(pair -> pair.differingPaths().size()))
              .orElseThrow());
      left.remove(pairs.getLast().found);
    }
    return pairs;
  }

  int phases() {
    return runs.getFirst().size();
  }

  /** Returns the end of a phase in each run. */
  List<Rest> rests(int phase) {
    return runs.stream().map(run -> run.get(phase)).toList();
  }

  /** Returns the writes that the first run has sent, and no other. */
  List<ApiCall> writesOfOnlyTheFirstRun() {
    Set<ApiCall> writes = writesOf(runs.getFirst());
    runs.stream().skip(1).map(this::writesOf).forEach(writes::removeAll);
    return List.copyOf(writes);
  }

  private Set<ApiCall> writesOf(List<Rest> run) {
    return run.stream()
        .flatMap(rest -> rest.requests().stream())
        .map(request -> names.of(request.call()))
        .filter(ApiCall::isWrite)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** Returns the watches or reads with which every run waits for work after a phase. */
  Set<ApiCall> routine(int phase) {
    var common = new HashSet<>(rest(phase).routine());
    rests(phase).forEach(rest -> common.retainAll(rest.routine()));
    return common;
  }

  EffectComparison effects(int phase) {
    return effects.get(phase);
  }

  /** Returns the effects whose number is not compared. */
  List<String> varyingEffects() {
    return effects.stream().flatMap(EffectComparison::varying).distinct().sorted().toList();
  }

  ChanceNames names() {
    return names;
  }

  /** Returns the end of a phase in the first run. */
  Rest rest(int phase) {
    return runs.getFirst().get(phase);
  }

  /** Returns the fields whose values are not compared. */
  List<String> chanceFields() {
    return chance.keySet().stream().map(Field::toString).sorted().toList();
  }

  /** Returns the objects that only some of the runs have; empty if the program is repeatable. */
  List<Deviation> disagreements() {
    return runs.stream()
        .flatMap(run ->
            IntStream.rangeClosed(1, run.size()).mapToObj(end -> compare(run.subList(0, end))))
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  /** Returns how the latest rest of a run differs. */
  List<Deviation> compare(List<Rest> run) {
    int phase = run.size() - 1;
    var clean = names.group(rest(phase).objects());
    var found = names.group(run.getLast().objects());
    var all = new ArrayList<Deviation>();
    Stream.concat(clean.keySet().stream(), found.keySet().stream())
        .distinct()
        .forEach(name ->
            all.addAll(
                compare(
                    name,
                    clean.getOrDefault(name, List.of()),
                    found.getOrDefault(name, List.of()))));
    Map<Place, String> values = chanceValues(run);
    copies.forEach((copy, source) -> {
      if (copy.phase == phase
          && values.containsKey(copy)
          && values.containsKey(source)
          && !values.get(copy).equals(values.get(source))) {
        all.add(
            different(
                copy.field, source.phase < phase ? "has changed" : "differs from " + source.field));
      }
    });
    all.addAll(effects.get(phase).compare(run.getLast()));
    return all;
  }

  private List<Deviation> compare(
      ObjectName name, List<Map<String, String>> clean, List<Map<String, String>> found) {
    if (clean.size() != found.size()) {
      Deviation.Kind kind =
          found.size() < clean.size()
              ? Deviation.Kind.MISSING
              : clean.isEmpty() ? Deviation.Kind.LEFT_OVER : Deviation.Kind.DOUBLED;
      String state =
          found.isEmpty()
              ? "is missing"
              : clean.isEmpty()
                  ? "is left over"
                  : "exists %s instead of %d"
                      .formatted(Prose.count(found.size(), "time"), clean.size());
      return List.of(new Deviation(kind, name.toString(), name + " " + state));
    }
    var all = new ArrayList<Deviation>();
    for (Pair pair : pairs(clean, found)) {
      for (String path : pair.differingPaths()) {
        var field = new Field(name, path);
        boolean inBoth = pair.clean.containsKey(path) && pair.found.containsKey(path);
        if (!chance.containsKey(field) || (!inBoth && !chance.get(field))) {
          all.add(different(field, change(field, pair.clean.get(path), pair.found.get(path))));
        }
      }
    }
    return List.copyOf(all);
  }

  private static Deviation different(Field field, String how) {
    return new Deviation(Deviation.Kind.DIFFERENT, field.object.toString(), field + " " + how);
  }

  private static String change(Field field, String clean, String found) {
    if (field.isSecret()) {
      return found == null ? "is not set" : "has another value";
    }
    int same =
        clean == null || found == null
            ? 0
            : Arrays.mismatch(clean.toCharArray(), found.toCharArray());
    int from = same < MAX_SHOWN_LENGTH ? 0 : same - MAX_SHOWN_LENGTH / 4;
    return "is %s instead of %s".formatted(shown(found, from), shown(clean, from));
  }

  private static String shown(String value, int from) {
    if (value == null) {
      return "unset";
    }
    int end = Math.min(value.length(), from + MAX_SHOWN_LENGTH);
    return (from > 0 ? "..." : "")
        + Json.compact(value.substring(from, end))
        + (end < value.length() ? "..." : "");
  }
}
