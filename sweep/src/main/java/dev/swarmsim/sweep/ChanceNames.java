package dev.swarmsim.sweep;

import dev.swarmsim.server.observed.ApiCall;
import dev.swarmsim.server.observed.ObjectName;
import dev.swarmsim.server.observed.ObservedObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Learns which names are generated, by the cluster or by the program, and replaces their random
 * part with {@code *}.
 */
final class ChanceNames {
  /**
   * The end of a common prefix that may agree by chance: a part of a word, and the leading numbers
   * of a date.
   */
  private static final Pattern UNCERTAIN =
      Pattern.compile("(?<![A-Za-z0-9])([0-9][0-9T:._-]*)?[A-Za-z0-9]*$");

  private final Set<ObjectName> stable;
  private final NavigableSet<ObjectName> prefixes = new TreeSet<>();

  /** Learns from the names that occurred in each of several runs. */
  ChanceNames(List<Set<ObjectName>> runs) {
    stable = new HashSet<>(runs.getFirst());
    runs.forEach(stable::retainAll);
    for (Set<ObjectName> run : runs) {
      run.stream()
          .filter(name -> !stable.contains(name))
          .forEach(name -> {
            int shared =
                runs.stream().mapToInt(other -> longestPrefix(name, other)).min().orElseThrow();
            if (shared >= 0) {
              prefixes.add(
                  new ObjectName(
                      name.kind(),
                      UNCERTAIN.matcher(name.name().substring(0, shared)).replaceFirst("")));
            }
          });
    }
  }

  /** Returns -1 if the run has no generated name of that kind. */
  private int longestPrefix(ObjectName name, Set<ObjectName> run) {
    return run.stream()
        .filter(other -> other.kind().equals(name.kind()) && !stable.contains(other))
        .mapToInt(other ->
            other.equals(name)
                ? name.name().length()
                : Arrays.mismatch(name.name().toCharArray(), other.name().toCharArray()))
        .max()
        .orElse(-1);
  }

  ObjectName of(ObjectName name) {
    return stable.contains(name)
        ? name
        : prefixes.descendingSet().stream()
            .filter(prefix ->
                prefix.kind().equals(name.kind()) && name.name().startsWith(prefix.name()))
            .findFirst()
            .map(prefix -> new ObjectName(name.kind(), prefix.name() + "*"))
            .orElse(name);
  }

  ApiCall of(ApiCall call) {
    return new ApiCall(call.verb(), of(call.object()));
  }

  /**
   * Groups objects by name. A generated name becomes the field {@code name}, and gets its star
   * where it is a part of a path.
   */
  SortedMap<ObjectName, List<Map<String, String>>> group(List<ObservedObject> objects) {
    List<ObjectName> generated =
        objects.stream().map(ObservedObject::name).filter(name -> !of(name).equals(name)).toList();
    var groups = new TreeMap<ObjectName, List<Map<String, String>>>();
    for (ObservedObject object : objects) {
      Map<String, String> fields =
          generated.isEmpty() ? object.fields() : starred(object, generated);
      groups.computeIfAbsent(of(object.name()), _ -> new ArrayList<>()).add(fields);
    }
    return groups;
  }

  private Map<String, String> starred(ObservedObject object, List<ObjectName> generated) {
    var fields = new TreeMap<String, String>();
    object
        .fields()
        .forEach((path, value) ->
            fields.put(
                !path.contains("[")
                    ? path
                    : generated.stream()
                        .filter(name -> path.contains(local(name) + "]"))
                        .findFirst()
                        .map(name -> path.replace(local(name), local(of(name))))
                        .orElse(path),
                value));
    if (generated.contains(object.name())) {
      fields.put("name", local(object.name()));
    }
    return fields;
  }

  private static String local(ObjectName name) {
    return name.name().substring(name.name().indexOf('/') + 1);
  }
}
