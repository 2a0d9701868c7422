package dev.swarmsim.simulator.run;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * State of all machines and links after a change.
 *
 * @param timeNanos when, in virtual nanoseconds
 * @param machines the state of each machine, by name
 * @param cut the links that are cut, one entry per direction. A partition of a large swarm has
 *     millions, so prefer {@link #isCut} and {@link #cutAmong} to reading all
 */
public record WorldChange(
    long timeNanos, SortedMap<String, MachineState> machines, List<CutLink> cut) {
  /** The state before a world has machines. */
  public static final WorldChange NONE = new WorldChange(0, new TreeMap<>(), List.of());

  public WorldChange {
    machines =
        machines instanceof MachineMap
            ? machines
            : Collections.unmodifiableSortedMap(new TreeMap<>(machines));
    cut = cut instanceof CutLinks ? cut : List.copyOf(cut);
  }

  /**
   * Returns the sorted names of the machines whose state differs from that at an earlier change. In
   * a large swarm this is much quicker than reading all {@link #machines}.
   */
  public List<String> changedSince(WorldChange earlier) {
    Optional<List<String>> known =
        machines instanceof MachineMap now && earlier.machines instanceof MachineMap before
            ? now.differences(before)
            : Optional.empty();
    return known.orElseGet(() ->
        Stream.concat(machines.keySet().stream(), earlier.machines.keySet().stream())
            .distinct()
            .sorted()
            .filter(name -> machines.get(name) != earlier.machines.get(name))
            .toList());
  }

  /** Returns whether a link is cut in this direction. */
  public boolean isCut(String from, String to) {
    return cut.contains(new CutLink(from, to));
  }

  /** Returns the cut links among some machines, in the order of their names. */
  public List<CutLink> cutAmong(SortedSet<String> names) {
    var among = new ArrayList<CutLink>();
    for (String from : names) {
      for (String to : names) {
        if (isCut(from, to)) {
          among.add(new CutLink(from, to));
        }
      }
    }
    return among;
  }

  /** Returns the cut links from or to some machines, in the order of their names. */
  public List<CutLink> cutTouching(Predicate<String> chosen) {
    List<String> all = List.copyOf(machines.keySet());
    List<String> some = all.stream().filter(chosen).toList();
    var touching = new ArrayList<CutLink>();
    for (String from : all) {
      for (String to : chosen.test(from) ? all : some) {
        if (isCut(from, to)) {
          touching.add(new CutLink(from, to));
        }
      }
    }
    return touching;
  }

  /** State of a machine. */
  public enum MachineState {
    /** The daemon is running. */
    UP,
    /** The daemon is paused. */
    PAUSED,
    /** The daemon is down; the machine and its containers keep running. */
    WITHOUT_ENGINE,
    /** The machine is powered off. */
    OFF
  }

  /** A link that is cut in one direction. */
  public record CutLink(String from, String to) {}
}
