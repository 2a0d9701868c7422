package dev.swarmsim.simulator.scenario;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A group of machines with the same initial role and size.
 *
 * @param count how many, 0 or more
 * @param nanoCpus CPUs per machine, in billionths of a CPU
 * @param memoryBytes memory per machine
 * @param zones values of the zone label, assigned round-robin; empty for no label
 * @param labels node labels
 * @param engineLabels Engine labels
 * @param host the setup of its machines, without an address
 * @param hostOverrides the setups of the machines that differ, by their number from 1
 */
public record NodeGroup(
    int count,
    long nanoCpus,
    long memoryBytes,
    List<String> zones,
    SortedMap<String, String> labels,
    SortedMap<String, String> engineLabels,
    HostSetup host,
    SortedMap<Integer, HostSetup> hostOverrides) {
  /** Four processors. */
  public static final long DEFAULT_NANO_CPUS = 4_000_000_000L;

  /** 8 GiB. */
  public static final long DEFAULT_MEMORY_BYTES = 8L << 30;

  public NodeGroup {
    zones = List.copyOf(zones);
    labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    engineLabels = Collections.unmodifiableSortedMap(new TreeMap<>(engineLabels));
    if (host.ip().isPresent()) {
      throw new IllegalArgumentException("an address belongs to one machine, not to a group");
    }
    hostOverrides =
        Collections.unmodifiableSortedMap(
            new TreeMap<>(new TreeMap<>(hostOverrides).headMap(count, true)));
  }

  /** Creates a group of machines with {@link HostSetup#STANDARD}. */
  public NodeGroup(
      int count,
      long nanoCpus,
      long memoryBytes,
      List<String> zones,
      SortedMap<String, String> labels,
      SortedMap<String, String> engineLabels) {
    this(
        count,
        nanoCpus,
        memoryBytes,
        zones,
        labels,
        engineLabels,
        HostSetup.STANDARD,
        new TreeMap<>());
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

  /** Returns the machines that have a role in a swarm file. */
  static NodeGroup of(ImportedCluster origin, NodePlan.Part part) {
    var host =
        new HostSetup(
            Optional.empty(),
            List.of(),
            new TreeMap<>(),
            List.of(),
            CpuPlatform.AMD64,
            Optional.of(origin));
    return new NodeGroup(
        origin.machines(part).size(),
        DEFAULT_NANO_CPUS,
        DEFAULT_MEMORY_BYTES,
        List.of(),
        new TreeMap<>(),
        new TreeMap<>(),
        host,
        new TreeMap<>());
  }

  /** Returns this group with another number of machines. */
  public NodeGroup times(int machines) {
    return new NodeGroup(
        machines, nanoCpus, memoryBytes, zones, labels, engineLabels, host, hostOverrides);
  }

  /** Returns this group with the given setups, by machine name, as its only overrides. */
  NodeGroup withHosts(String prefix, Map<String, HostSetup> setups) {
    var overrides = new TreeMap<Integer, HostSetup>();
    for (int i = 1; i <= count; i++) {
      HostSetup setup = setups.getOrDefault(prefix + i, host);
      if (!setup.equals(host)) {
        overrides.put(i, setup);
      }
    }
    return new NodeGroup(
        count, nanoCpus, memoryBytes, zones, labels, engineLabels, host, overrides);
  }

  /** Returns the i-th machine, counted from 1. */
  NodePlan node(String prefix, NodePlan.Part part, int i) {
    if (host.origin().isPresent()) {
      return host.origin().get().machines(part).get(i - 1);
    }
    var all = new TreeMap<>(labels);
    if (!zones.isEmpty()) {
      all.put("zone", zones.get((i - 1) % zones.size()));
    }

    return new NodePlan(
        prefix + i,
        part,
        nanoCpus,
        memoryBytes,
        all,
        engineLabels,
        hostOverrides.getOrDefault(i, host));
  }
}
