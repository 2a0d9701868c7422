package dev.swarmsim.sweep;

import dev.swarmsim.server.observed.ObservedObject;
import dev.swarmsim.simulator.base.text.Wildcards;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Removes the objects, fields and kinds of differences that the user does not want compared.
 * Thread-safe.
 */
final class IgnorePatterns {
  private final List<String> patterns;
  private final Set<String> used = ConcurrentHashMap.newKeySet();

  IgnorePatterns(List<String> patterns) {
    this.patterns = patterns;
  }

  List<ObservedObject> without(List<ObservedObject> objects) {
    return patterns.isEmpty()
        ? objects
        : objects.stream()
            .filter(object -> !includes(object.name().toString()))
            .map(this::without)
            .toList();
  }

  private ObservedObject without(ObservedObject object) {
    var fields = new TreeMap<>(object.fields());
    fields.keySet().removeIf(field -> includes(object.name() + ":" + field));
    return new ObservedObject(object.name(), fields);
  }

  /** A pattern for a field also covers the fields inside that. */
  boolean includes(String place) {
    List<String> matching =
        patterns.stream()
            .filter(pattern ->
                Wildcards.match(pattern, place)
                    || (pattern.contains(":")
                        && (Wildcards.match(pattern + ".*", place)
                            || Wildcards.match(pattern + "[*", place))))
            .toList();
    used.addAll(matching);
    return !matching.isEmpty();
  }

  /** A kind is ignored for all objects by its name, and for some as {@code OBJECT:KIND}. */
  boolean covers(Deviation deviation) {
    String kind = deviation.kind().word();
    for (String pattern : patterns) {
      boolean matches =
          pattern.equalsIgnoreCase(kind)
              || (pattern.endsWith(":" + kind) && Wildcards.match(pattern, deviation.name()));
      if (matches && deviation.kind().canBeIgnored()) {
        used.add(pattern);
        return true;
      }
    }
    return false;
  }

  List<String> used() {
    return patterns.stream().filter(used::contains).toList();
  }

  List<String> unused() {
    return patterns.stream().filter(pattern -> !used.contains(pattern)).toList();
  }
}
