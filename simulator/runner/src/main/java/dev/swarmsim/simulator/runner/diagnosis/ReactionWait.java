package dev.swarmsim.simulator.runner.diagnosis;

import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.expression.Condition;
import java.util.List;
import java.util.Optional;

/**
 * Finds when a cluster has finished reacting to its last step: when two consecutive <em>looks</em>
 * (polls) find no {@link PendingReaction}. A single look could fall between two phases of a
 * reaction. This class schedules no event.
 */
public final class ReactionWait {
  private static final long INTERVAL_NANOS = Claim.MARGIN_NANOS / 2;

  /** A look visits all containers, so each group of this many delays the next by an interval. */
  private static final int CONTAINERS_PER_INTERVAL = 500;

  private final SimCluster cluster;
  private final List<Condition> conditions;
  private long stepNanos = -1;
  private long lookNanos;
  private int quietLooks;

  /**
   * Creates a wait.
   *
   * @param conditions the conditions whose workloads are examined
   */
  public ReactionWait(SimCluster cluster, List<Condition> conditions) {
    this.cluster = cluster;
    this.conditions = conditions;
  }

  /**
   * Performs the looks that are due, and returns the earliest time at which the wait can end.
   *
   * @param lastStepNanos when the last step ends; a later time than before starts the wait again
   * @param unchangedUntilNanos the cluster stays as it is until this time, inclusive
   */
  public long endNanos(long lastStepNanos, long unchangedUntilNanos) {
    if (lastStepNanos > stepNanos) {
      stepNanos = lastStepNanos;
      lookNanos = lastStepNanos + INTERVAL_NANOS;
      quietLooks = 0;
    }
    long limitNanos = stepNanos + PendingReaction.MAX_NANOS;
    while (quietLooks < 2 && lookNanos <= Math.min(unchangedUntilNanos, limitNanos)) {
      quietLooks = look(lookNanos).isPresent() ? 0 : quietLooks + 1;
      if (quietLooks == 0) {
        int containers = cluster.facts().running(Optional.empty(), Optional.empty());
        long laterNanos = lookNanos + INTERVAL_NANOS * (containers / CONTAINERS_PER_INTERVAL);
        // The last two looks before the limit are never left out.
        lookNanos = Math.max(lookNanos, Math.min(laterNanos, limitNanos - 2 * INTERVAL_NANOS));
      }
      lookNanos += quietLooks < 2 ? INTERVAL_NANOS : 0;
    }
    return Math.min(lookNanos, limitNanos);
  }

  /** Describes the reaction that is still to come; empty if the cluster has reacted. */
  public Optional<String> pending() {
    return quietLooks < 2 ? look(cluster.infrastructure().nowNanos()) : Optional.empty();
  }

  private Optional<String> look(long timeNanos) {
    return PendingReaction.in(cluster, conditions, timeNanos - stepNanos);
  }
}
