package dev.swarmsim.simulator.docker.stackfile;

import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Mapping;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One or more compose files, validated, normalized and merged.
 *
 * <p>Created by {@link ComposeLoader} and converted to swarm objects by {@link StackConverter}.
 */
public final class Compose {
  private final Mapping top;
  private final List<String> warnings;

  Compose(Mapping top, List<String> warnings) {
    this.top = top;
    this.warnings = List.copyOf(warnings);
  }

  /** Returns docker's warnings about ignored keys, including line ends. */
  public List<String> warnings() {
    return warnings;
  }

  /** Returns the names of its services, sorted. */
  public List<String> serviceNames() {
    return List.copyOf(section("services").keySet());
  }

  /** Formats the file like {@code docker stack config}. */
  public String print() {
    return ComposePrinter.print(top);
  }

  /** Returns whether some service uses objects of that section. */
  public boolean uses(String section) {
    return section("services").values().stream().anyMatch(service -> service.has(section));
  }

  /** Returns the entries of a section by name; an entry without keys is an empty mapping. */
  SortedMap<String, Mapping> section(String name) {
    var found = new TreeMap<String, Mapping>();
    top.mapping(name)
        .entries()
        .forEach((key, value) ->
            found.put(
                key, value instanceof Mapping mapping ? mapping : Mapping.empty(value.place())));
    return found;
  }
}
