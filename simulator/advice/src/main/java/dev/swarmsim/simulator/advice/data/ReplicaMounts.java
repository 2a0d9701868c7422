package dev.swarmsim.simulator.advice.data;

import dev.swarmsim.simulator.advice.harm.Harm;
import java.util.List;

/**
 * A task or pod with its mounts.
 *
 * @param slot equal for a replica and its successor
 * @param containers completed by the data directories of well-known images
 */
public record ReplicaMounts(
    Harm.Subject workload, String slot, String node, List<MountedPaths> containers) {
  public ReplicaMounts {
    containers = containers.stream().map(DataImage::complete).toList();
  }
}
