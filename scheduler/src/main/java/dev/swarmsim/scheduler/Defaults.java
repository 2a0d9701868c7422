package dev.swarmsim.scheduler;

import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.RestartPolicy;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.scheduler.model.UpdateConfig;
import java.util.concurrent.TimeUnit;

/**
 * Default values for fields that a spec leaves unset. Specs are stored as the client sent them, so
 * code that reads an optional field goes through this class (SwarmKit, {@code api/defaults}; the
 * values are Docker's). Times are in nanoseconds.
 */
public final class Defaults {
  /** Time that a container may take to stop before it is killed: 10 s. */
  public static final long STOP_GRACE_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Restart condition: restart regardless of the exit code. */
  public static final RestartPolicy.Condition RESTART_CONDITION = RestartPolicy.Condition.ANY;

  /** Restart delay: 5 s. */
  public static final long RESTART_DELAY_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Time for which an update monitors a new task for failure: 5 s. */
  public static final long UPDATE_MONITOR_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Number of tasks that an update replaces at a time if there is no update config: 1. */
  public static final long UPDATE_PARALLELISM = 1;

  /** Number of tasks kept per slot, including the current one: 5. */
  public static final long TASK_HISTORY_RETENTION_LIMIT = 5;

  /** Interval between an agent's heartbeats: 5 s. */
  public static final long HEARTBEAT_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Number of Raft entries between snapshots: 10,000. */
  public static final long SNAPSHOT_INTERVAL_ENTRIES = 10_000;

  /** Validity period of a node certificate: 90 days. */
  public static final long NODE_CERTIFICATE_EXPIRY_NANOS = TimeUnit.DAYS.toNanos(90);

  /** Address pool for the subnets of overlay networks. */
  public static final String ADDRESS_POOL = "10.0.0.0/8";

  /** The prefix length of a subnet allocated from the pools: 24. */
  public static final int SUBNET_SIZE = 24;

  /** The UDP port of overlay traffic: 4789. */
  public static final int DATA_PATH_PORT = 4789;

  /** The update config of a service that has none: one by one, stop first, pause on failure. */
  public static final UpdateConfig UPDATE =
      UpdateConfig.newBuilder()
          .setParallelism(UPDATE_PARALLELISM)
          .setMonitor(UPDATE_MONITOR_NANOS)
          .setFailureAction(UpdateConfig.FailureAction.PAUSE)
          .setOrder(UpdateConfig.Order.STOP_FIRST)
          .build();

  private Defaults() {}

  /** Returns the restart condition of a task. */
  public static RestartPolicy.Condition restartCondition(TaskSpec spec) {
    return spec.getRestart().hasCondition() ? spec.getRestart().getCondition() : RESTART_CONDITION;
  }

  /** Returns the restart delay of a task. */
  public static long restartDelayNanos(TaskSpec spec) {
    return spec.getRestart().hasDelay() ? spec.getRestart().getDelay() : RESTART_DELAY_NANOS;
  }

  /** Returns how long a container may take to stop before it is killed. */
  public static long stopGracePeriodNanos(ContainerSpec spec) {
    return spec.hasStopGracePeriod() ? spec.getStopGracePeriod() : STOP_GRACE_PERIOD_NANOS;
  }

  /** Returns the service's update config. */
  public static UpdateConfig update(ServiceSpec spec) {
    return spec.hasUpdate() ? spec.getUpdate() : UPDATE;
  }

  /** Returns the service's rollback config. */
  public static UpdateConfig rollback(ServiceSpec spec) {
    return spec.hasRollback() ? spec.getRollback() : UPDATE;
  }

  /** Returns how long an update monitors a new task for failure. */
  public static long monitorNanos(UpdateConfig config) {
    return config.hasMonitor() ? config.getMonitor() : UPDATE_MONITOR_NANOS;
  }

  /** Returns the number of tasks kept per slot, including the current one; negative for all. */
  public static long taskHistoryRetentionLimit(Cluster cluster) {
    return cluster.getSpec().hasTaskHistoryRetentionLimit()
        ? cluster.getSpec().getTaskHistoryRetentionLimit()
        : TASK_HISTORY_RETENTION_LIMIT;
  }

  /** Returns the interval between an agent's heartbeats. */
  public static long heartbeatPeriodNanos(Cluster cluster) {
    return cluster.getSpec().hasHeartbeatPeriod()
        ? cluster.getSpec().getHeartbeatPeriod()
        : HEARTBEAT_PERIOD_NANOS;
  }

  /** Returns the number of Raft entries between snapshots. */
  public static long snapshotIntervalEntries(Cluster cluster) {
    return cluster.getSpec().hasSnapshotInterval()
        ? cluster.getSpec().getSnapshotInterval()
        : SNAPSHOT_INTERVAL_ENTRIES;
  }
}
