package dev.swarmsim.simulator.advice.harm;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;

/**
 * One thing that a cluster provides, before and after an event. It comes from a run or from a
 * computed model.
 */
public sealed interface Observation {
  /**
   * Whether the cluster can be changed.
   *
   * @param name what has the quorum, such as "etcd"
   * @param meanwhile a node that was down while there was no quorum
   */
  record Control(String name, boolean before, Optional<String> meanwhile, boolean after)
      implements Observation {}

  /**
   * A workload at one time.
   *
   * @param desired 0 if the user has removed it; of a workload for each node, only live nodes count
   * @param complete whether its controller has nothing left to do
   */
  record Level(int ready, int desired, boolean complete) {
    /** A workload that does not exist. */
    public static final Level ABSENT = new Level(0, 0, true);
  }

  /**
   * The replicas of a workload.
   *
   * @param perNode whether it has one on each node that suits it, and so shrinks with the cluster
   * @param updated whether the event has started a rollout of it
   * @param gapNanos how long it had no ready replica; 0 if the time is unknown, and empty without a
   *     gap
   * @param reason supplies why it is short or incomplete
   */
  record Replicas(
      Harm.Subject subject,
      boolean perNode,
      Level before,
      Level after,
      boolean updated,
      OptionalLong gapNanos,
      Supplier<Harm.Reason> reason)
      implements Observation {}

  /**
   * A way for requests, which may have several ports or paths.
   *
   * @param behind the workloads that it led to
   * @param requested whether the user has removed all of these
   * @param deadBefore how many of its ports or paths reached nothing
   * @param dead why each of them reaches nothing now
   */
  record Route(
      Harm.Subject subject,
      Set<Harm.Subject> behind,
      boolean requested,
      int deadBefore,
      List<Harm.Reason> dead)
      implements Observation {}

  /**
   * A route on which some or all requests have failed for a while.
   *
   * @param behind the workloads that it led to
   * @param nanos 0 if the time is unknown
   */
  record RouteGap(Harm.Subject subject, Set<Harm.Subject> behind, long nanos, Harm.Reason reason)
      implements Observation {}

  /**
   * Data that existed before, and no longer does.
   *
   * @param requested whether the command names it
   * @param detail what becomes of its storage
   */
  record DeletedData(Harm.Subject subject, boolean requested, String detail)
      implements Observation {}

  /** A directory whose files a new replica does not see, or shares with another writer. */
  record Data(Harm.Kind kind, Harm.Subject subject, Harm.Reason reason) implements Observation {}

  /**
   * Replicas that run on the copy, and that the real cluster may lack for a reason with a doubt.
   */
  record DoubtfulReplicas(Harm.Subject subject, Level without, Harm.Reason reason)
      implements Observation {}

  /**
   * An operation that is still waiting when the cluster is at rest.
   *
   * @param operation such as "drain"
   * @param subject what it waits for
   */
  record Waiting(String operation, Harm.Subject subject, Harm.Reason reason)
      implements Observation {}

  /**
   * A new replica that does not work.
   *
   * @param unit "task" or "pod"
   * @param workedBefore whether one would have worked without the event
   */
  record FailedStart(Harm.Subject subject, String unit, boolean workedBefore, Harm.Reason reason)
      implements Observation {}
}
