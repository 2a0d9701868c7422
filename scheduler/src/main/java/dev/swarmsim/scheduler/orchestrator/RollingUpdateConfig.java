package dev.swarmsim.scheduler.orchestrator;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.UpdateConfig;
import dev.swarmsim.scheduler.model.UpdateStatus;
import java.util.concurrent.TimeUnit;

/**
 * Effective settings of a rolling update: the service's update config, or its rollback config
 * during a rollback. The default is one slot at a time, no delay, and a pause at the first failure.
 *
 * @param parallelism the number of slots updated concurrently; 0 for all
 * @param delayNanos the pause after each slot, in virtual nanoseconds
 * @param monitorNanos how long a new task is monitored, in virtual nanoseconds; five seconds by
 *     default
 * @param failureAction what to do about failures
 * @param maxFailureRatio the fraction of outdated slots that may fail
 * @param order whether the old task stops first or the new task starts first
 */
record RollingUpdateConfig(
    long parallelism,
    long delayNanos,
    long monitorNanos,
    UpdateConfig.FailureAction failureAction,
    float maxFailureRatio,
    UpdateConfig.Order order) {
  static RollingUpdateConfig of(Service service) {
    ServiceSpec spec = service.getSpec();
    UpdateConfig config = isRollingBack(service) ? Defaults.rollback(spec) : Defaults.update(spec);

    return new RollingUpdateConfig(
        config.getParallelism(),
        config.getDelay(),
        Defaults.monitorNanos(config),
        config.getFailureAction(),
        config.getMaxFailureRatio(),
        config.getOrder());
  }

  /**
   * Returns the monitoring period after the last slot. It always exceeds the delay, because
   * failures of the last tasks are only processed once their delay has passed.
   */
  long finalMonitorNanos() {
    return delayNanos >= monitorNanos ? delayNanos + TimeUnit.SECONDS.toNanos(1) : monitorNanos;
  }

  static boolean isRollingBack(Service service) {
    return service.getUpdateStatus().getState() == UpdateStatus.State.ROLLBACK_STARTED;
  }
}
