package dev.swarmsim.simulator.run.cluster;

/** The facts {@code ready} and {@code replicas} of a workload. */
public record ReplicaCount(int ready, int desired) {
  /** Returns the sum, for workloads of two kinds that have one name. */
  public ReplicaCount plus(ReplicaCount other) {
    return new ReplicaCount(ready + other.ready, desired + other.desired);
  }

  /** Returns whether too few are ready. */
  public boolean isShort() {
    return ready < desired;
  }
}
