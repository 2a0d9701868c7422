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
 */
public record NodePlan(
    String name,
    Part part,
    long nanoCpus,
    long memoryBytes,
    SortedMap<String, String> labels,
    SortedMap<String, String> engineLabels) {
  public NodePlan {
    labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    engineLabels = Collections.unmodifiableSortedMap(new TreeMap<>(engineLabels));
  }

  /** Returns the same machine with other resources. */
  public NodePlan with(long otherNanoCpus, long otherMemoryBytes) {
    return new NodePlan(name, part, otherNanoCpus, otherMemoryBytes, labels, engineLabels);
  }

  /** The initial role of a machine. */
  public enum Part {
    MANAGER,
    WORKER,
    /** Outside the swarm until a step joins it. */
    SPARE
  }
}
