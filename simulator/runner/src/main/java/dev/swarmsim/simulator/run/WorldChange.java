package dev.swarmsim.simulator.run;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * State of all machines and links after a change.
 *
 * @param timeNanos when, in virtual nanoseconds
 * @param machines the state of each machine, by name
 * @param cut the links that are cut, one entry per direction
 */
public record WorldChange(
    long timeNanos, SortedMap<String, MachineState> machines, List<CutLink> cut) {
  public WorldChange {
    machines = Collections.unmodifiableSortedMap(new TreeMap<>(machines));
    cut = List.copyOf(cut);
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
