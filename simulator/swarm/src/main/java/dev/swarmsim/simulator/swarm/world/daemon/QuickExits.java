package dev.swarmsim.simulator.swarm.world.daemon;

import dev.swarmsim.scheduler.agent.ContainerEvent;
import dev.swarmsim.simulator.swarm.world.node.NodeContext;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether the managers see a task run whose container exits right after its start. In
 * Docker that is a race with the batching of status reports, and it decides whether a start-first
 * update stops the old task. Here the exit is reported late after a {@code shuffle} with an odd
 * number.
 */
final class QuickExits {
  private static final long LATE_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

  private QuickExits() {}

  /** Returns how long to delay the report of an event to the agent; 0 for not at all. */
  static long delayNanos(ContainerEvent event, NodeContext daemon) {
    if (daemon.world().tieBreak().number() % 2 == 0
        || !(event instanceof ContainerEvent.Exited exited)) {
      return 0;
    }
    return daemon
        .machine()
        .containers()
        .tasks()
        .of(exited.taskId())
        .filter(container -> daemon.world().nowNanos() - container.startedAtNanos() < LATE_NANOS)
        .map(_ -> LATE_NANOS)
        .orElse(0L);
  }
}
