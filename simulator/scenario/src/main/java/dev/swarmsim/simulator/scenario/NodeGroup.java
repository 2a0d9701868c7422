package dev.swarmsim.simulator.scenario;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A group of identical machines.
 *
 * @param count how many, 0 or more
 * @param nanoCpus CPUs per machine, in billionths of a CPU
 * @param memoryBytes memory per machine
 * @param zones values of the zone label, assigned round-robin; empty for no label
 * @param labels node labels
 * @param engineLabels Engine labels
 */
public record NodeGroup(
    int count,
    long nanoCpus,
    long memoryBytes,
    List<String> zones,
    SortedMap<String, String> labels,
    SortedMap<String, String> engineLabels) {
  /** Four processors. */
  public static final long DEFAULT_NANO_CPUS = 4_000_000_000L;

  /** 8 GiB. */
  public static final long DEFAULT_MEMORY_BYTES = 8L << 30;

  public NodeGroup {
    zones = List.copyOf(zones);
    labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    engineLabels = Collections.unmodifiableSortedMap(new TreeMap<>(engineLabels));
  }

  /** Returns a group of machines with 4 CPUs and 8 GiB each. */
  public static NodeGroup of(int count) {
    return new NodeGroup(
        count,
        DEFAULT_NANO_CPUS,
        DEFAULT_MEMORY_BYTES,
        List.of(),
        new TreeMap<>(),
        new TreeMap<>());
  }

  /** Returns this group with another number of machines. */
  public NodeGroup times(int machines) {
    return new NodeGroup(machines, nanoCpus, memoryBytes, zones, labels, engineLabels);
  }

  /** Returns the i-th machine, counted from 1. */
  NodePlan node(String prefix, NodePlan.Part part, int i) {
    var all = new TreeMap<>(labels);
    if (!zones.isEmpty()) {
      all.put("zone", zones.get((i - 1) % zones.size()));
    }
    return new NodePlan(prefix + i, part, nanoCpus, memoryBytes, all, engineLabels);
  }
}
