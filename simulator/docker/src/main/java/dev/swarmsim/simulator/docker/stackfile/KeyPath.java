package dev.swarmsim.simulator.docker.stackfile;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Keys from the top of a compose file to a value, such as {@code services.web.ports.[].target}. */
record KeyPath(List<String> keys) {
  static final KeyPath ROOT = new KeyPath(List.of());

  private static final Set<String> STRING_MAPS =
      Set.of("environment", "labels", "sysctls", "options", "driver_opts", "args");

  KeyPath child(String key) {
    var longer = new ArrayList<>(keys);
    longer.add(key);
    return new KeyPath(longer);
  }

  /** Returns the path of this list's items. */
  KeyPath item() {
    return child("[]");
  }

  /** Returns the last key; empty at the root. */
  String last() {
    return keys.isEmpty() ? "" : keys.getLast();
  }

  /** Returns the key of the service in which the path lies. */
  Optional<String> service() {
    return keys.size() > 1 && keys.getFirst().equals("services")
        ? Optional.of(keys.get(1))
        : Optional.empty();
  }

  /** Returns whether the path matches a dotted pattern, in which {@code *} is any one key. */
  boolean matches(String pattern) {
    String[] parts = pattern.split("\\.", -1);
    boolean matches = parts.length == keys.size();
    for (int i = 0; matches && i < parts.length; i++) {
      matches = parts[i].equals("*") || parts[i].equals(keys.get(i));
    }
    return matches;
  }

  /** Returns whether the mapping here maps user-defined keys to strings, as labels do. */
  boolean isStringMap() {
    return keys.size() > 2 && STRING_MAPS.contains(last()) && !matches("services.*.networks.*");
  }

  /** Returns whether the keys of the mapping here are fixed by the file format. */
  boolean isStruct() {
    boolean extension =
        !keys.isEmpty()
            && (keys.getFirst().startsWith("x-")
                || (keys.size() > 2 && keys.get(2).startsWith("x-")));
    return keys.size() != 1
        && !extension
        && !isStringMap()
        && !matches("services.*.networks")
        && !matches("services.*.ulimits");
  }

  @Override
  public String toString() {
    return String.join(".", keys);
  }
}
