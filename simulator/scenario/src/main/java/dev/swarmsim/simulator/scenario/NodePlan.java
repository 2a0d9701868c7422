package dev.swarmsim.simulator.scenario;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The initial configuration of one machine.
 *
 * @param name {@code m1}, {@code w1} or {@code n1}
 * @param part its initial role
 * @param nanoCpus its CPUs, in billionths of a CPU
 * @param memoryBytes its memory
 * @param labels its node labels, as {@code docker node update --label-add} would set them
 * @param engineLabels labels of its Engine, as {@code dockerd --label} would set them
 * @param host its address, plugins, generic resources and host paths
 */
public record NodePlan(
    String name,
    Part part,
    long nanoCpus,
    long memoryBytes,
    SortedMap<String, String> labels,
    SortedMap<String, String> engineLabels,
    HostSetup host) {
  public NodePlan {
    labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    engineLabels = Collections.unmodifiableSortedMap(new TreeMap<>(engineLabels));
  }

  /** Creates a machine with {@link HostSetup#STANDARD}. */
  public NodePlan(
      String name,
      Part part,
      long nanoCpus,
      long memoryBytes,
      SortedMap<String, String> labels,
      SortedMap<String, String> engineLabels) {
    this(name, part, nanoCpus, memoryBytes, labels, engineLabels, HostSetup.STANDARD);
  }

  /**
   * Returns its initial IPv4 address. By default m1 has 192.168.99.1, w1 192.168.100.1 and n1
   * 192.168.200.1; the rest follow, 250 to each /24.
   */
  public String ip() {
    return host.ip().orElseGet(() -> MachineAddresses.standard(name, part));
  }

  /** Returns the same machine with other resources. */
  public NodePlan with(long otherNanoCpus, long otherMemoryBytes) {
    return new NodePlan(name, part, otherNanoCpus, otherMemoryBytes, labels, engineLabels, host);
  }

  /** The initial role of a machine. */
  public enum Part {
    MANAGER,
    WORKER,
    /** Outside the swarm until a step joins it. */
    SPARE
  }
}
