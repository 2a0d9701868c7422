package dev.swarmsim.simulator.docker.opts;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;

/** Linux capabilities to add to and drop from a container, as sorted API names. */
public record CapabilityLists(List<String> add, List<String> drop) {
  private static final String ALL = "ALL";
  private static final String RESET = "RESET";

  /**
   * Normalizes the lists of a new service. {@code ALL} replaces its list; adding overrides
   * dropping.
   */
  public static CapabilityLists of(Collection<String> add, Collection<String> drop) {
    List<String> added = collapse(names(add));
    return new CapabilityLists(
        added, collapse(names(drop)).stream().filter(name -> !added.contains(name)).toList());
  }

  /**
   * Applies the flags of {@code service update}. A capability cancels its entry in the opposite
   * list, and {@code RESET} clears a list.
   */
  public CapabilityLists update(List<String> addFlags, List<String> dropFlags) {
    SortedSet<String> toAdd = names(addFlags);
    SortedSet<String> toDrop = names(dropFlags);
    SortedSet<String> added = names(toAdd.remove(RESET) ? List.of() : add);
    SortedSet<String> dropped = names(toDrop.remove(RESET) ? List.of() : drop);
    for (String name : toDrop) {
      if (!toAdd.contains(name) && !added.remove(name)) {
        dropped.add(name);
      }
    }
    for (String name : toAdd) {
      if (!dropped.remove(name)) {
        added.add(name);
      }
    }
    return new CapabilityLists(collapse(added), collapse(dropped));
  }

  private static List<String> collapse(SortedSet<String> names) {
    return names.contains(ALL)
        ? List.of(ALL)
        : names.stream().filter(name -> !name.equals(RESET)).toList();
  }

  /** Returns the distinct capabilities, in upper case and with the prefix {@code CAP_}. */
  public static SortedSet<String> names(Collection<String> words) {
    var names = new TreeSet<String>();
    for (String word : words) {
      String name = word.strip().toUpperCase(Locale.ROOT);
      names.add(
          name.equals(ALL) || name.equals(RESET) || name.startsWith("CAP_") ? name : "CAP_" + name);
    }
    return names;
  }
}
