package dev.swarmsim.simulator.run.reason;

import java.util.List;
import java.util.Optional;

/** The reasons that only an orchestrator knows. Asking for them changes nothing. */
public interface Diagnosis {
  /** For software without workloads. */
  Diagnosis NONE = new Diagnosis() {};

  /** What the units of a workload should be. Each goal includes those before it. */
  enum Goal {
    RUNNING,
    READY,
    UPDATED
  }

  /** Returns why a node takes no part although all its processes run. */
  default Optional<FactReason> ofNode(String node) {
    return Optional.empty();
  }

  /** Returns whether a node restarts its own containers, without a write to the cluster. */
  default boolean restartsInPlace() {
    return false;
  }

  /** Returns whether nodes learn of new routes only through a write to the cluster. */
  default boolean routesNeedWrites() {
    return false;
  }

  /** Returns whether a node has no unit that a drain would move. */
  default boolean hasNothingToDrain(String node) {
    return false;
  }

  /** Returns what keeps the units of a workload, or any, on a node that is being drained. */
  default Optional<FactReason> ofBlockedDrain(String node, Optional<String> workload) {
    return Optional.empty();
  }

  /** Returns the reasons of each unit of a workload that should run, and does not. */
  default List<FactReason> ofMissingUnits(String workload) {
    return ofShortfall(workload, Goal.RUNNING);
  }

  /** Returns the reasons of each unit of a workload that misses a goal. */
  default List<FactReason> ofShortfall(String workload, Goal goal) {
    return List.of();
  }

  /** Returns whether a fault makes the probes of a unit fail that still counts as ready. */
  default boolean awaitsProbes(String workload) {
    return false;
  }

  /** Returns whether a rollout or a start of new units is under way, and is not stuck. */
  default boolean isRollingOut(String workload) {
    return false;
  }

  /**
   * Returns whether a controller or a scheduler is about to take over from one that has stopped.
   */
  default boolean awaitsTakeover() {
    return false;
  }

  /** Returns whether a unit that has not failed before is going to end within a time, or may. */
  default boolean awaitsFailure(String workload, long withinNanos) {
    return false;
  }

  /** Describes the release that gave a workload its present template, if it has had another. */
  default Optional<String> latestRelease(String workload) {
    return Optional.empty();
  }

  /** Words a release for {@link #latestRelease}, given the images before and after it. */
  static String release(String before, String after) {
    return before.equals(after)
        ? "its latest release has changed its settings"
        : "its latest release has replaced %s with %s".formatted(before, after);
  }
}
