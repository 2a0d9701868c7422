package dev.swarmsim.simulator.world.engine;

import dev.swarmsim.scheduler.agent.ContainerEvent;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.time.EventQueue;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Asks the containers of tasks to end. One that others may reach over a network is first taken out
 * of load balancing, and hears of its end only when all nodes are sure to know (moby, {@code
 * executor/container/controller.go}).
 */
public final class TaskStops {
  /** How long the nodes are given to learn that a task answers no more. */
  static final long SPREAD_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final EngineHost host;
  private final ContainerEvents events;
  private final TreeMap<String, EventQueue.Scheduled> coming = new TreeMap<>();

  public TaskStops(EngineHost host, ContainerEvents events) {
    this.host = host;
    this.events = events;
  }

  /**
   * Lets a task's container end.
   *
   * @param afterNanos how long the agent leaves it alone before
   * @param graceNanos how long it may take before it is killed
   */
  public void stop(Task task, long afterNanos, long graceNanos) {
    long waitNanos = afterNanos + (isReached(task) ? SPREAD_NANOS : 0);
    if (waitNanos == 0) {
      ask(task, graceNanos);
    } else {
      coming.put(task.getId(), host.after(waitNanos, () -> ask(task, graceNanos)));
    }
  }

  private void ask(Task task, long graceNanos) {
    coming.remove(task.getId());
    events.stopping(task.getId());
    host.containers().tasks().stop(task, graceNanos);
  }

  private static boolean isReached(Task task) {
    return task.getNetworksList().stream()
        .map(NetworkAttachment::getNetwork)
        .anyMatch(network -> !network.getSpec().getAnnotations().getName().equals("bridge"));
  }

  /** What has ended by itself need not be asked. */
  public void heard(ContainerEvent event) {
    if (event instanceof ContainerEvent.Exited exited) {
      forget(exited.taskId());
    }
  }

  /** The container of a task is removed, whatever was to come. */
  public void forget(String taskId) {
    EventQueue.Scheduled stop = coming.remove(taskId);
    if (stop != null) {
      stop.cancel();
    }
  }

  /** The agent ends; nobody is asked any more. */
  public void forgetAll() {
    coming.values().forEach(EventQueue.Scheduled::cancel);
    coming.clear();
  }
}
