package dev.swarmsim.simulator.advice.swarm.rehearsal;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.rehearsal.ServiceImpact;
import dev.swarmsim.simulator.runner.meter.Period;
import java.util.List;

/**
 * The effect of some steps on one service.
 *
 * @param service its latest version
 * @param levels the number of running tasks over time, from the start of the watch
 * @param stopped the tasks that ran at the start and no longer do
 * @param started the tasks that run at the end and did not at the start
 * @param failed how many tasks failed or were rejected
 * @param gapNanos the total time between the last task stopping and another running
 * @param durationNanos the time until its last change
 */
public record Impact(
    Service service,
    List<Period<Integer>> levels,
    List<Task> stopped,
    List<Task> started,
    List<Period<Task>> lifetimes,
    int failed,
    long gapNanos,
    long durationNanos)
    implements ServiceImpact {

  @Override
  public String unit() {
    return "task";
  }

  @Override
  public String name() {
    return ObjectKind.SERVICE.name(service);
  }

  /** Returns an impact that was measured on a swarm. */
  public static Impact of(ServiceImpact measured) {
    return (Impact) measured;
  }
}
