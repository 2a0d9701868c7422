package dev.swarmsim.simulator.container.local;

import dev.swarmsim.scheduler.agent.ContainerEvent;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.base.time.EventQueue;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Stops task containers. A container on a swarm network is first removed from load balancing and
 * receives its signal after gossip has converged (moby, {@code executor/container/controller.go}).
 */
public final class TaskStops {
  /** Time allowed for all nodes to remove a task from their load balancers. */
  static final long SPREAD_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final EngineHost host;
  private final ContainerEvents events;
  private final TreeMap<String, EventQueue.Scheduled> pending = new TreeMap<>();

  public TaskStops(EngineHost host, ContainerEvents events) {
    this.host = host;
    this.events = events;
  }

  /**
   * Stops the container of a task.
   *
   * @param afterNanos the agent's delay before the stop begins
   * @param graceNanos time between the stop signal and SIGKILL
   */
  public void stop(Task task, long afterNanos, long graceNanos) {
    long waitNanos = afterNanos + (isLoadBalanced(task) ? SPREAD_NANOS : 0);
    if (waitNanos == 0) {
      signal(task, graceNanos);
    } else {
      pending.put(task.getId(), host.after(waitNanos, () -> signal(task, graceNanos)));
    }
  }

  private void signal(Task task, long graceNanos) {
    pending.remove(task.getId());
    events.stopping(task.getId());
    host.containers().tasks().stop(task, graceNanos);
  }

  private static boolean isLoadBalanced(Task task) {
    return task.getNetworksList().stream()
        .map(NetworkAttachment::getNetwork)
        .anyMatch(network -> !network.getSpec().getAnnotations().getName().equals("bridge"));
  }

  /** Cancels the pending stop of a container that has exited. */
  public void heard(ContainerEvent event) {
    if (event instanceof ContainerEvent.Exited exited) {
      forget(exited.taskId());
    }
  }

  /** Cancels the pending stop of a task's container. */
  public void forget(String taskId) {
    EventQueue.Scheduled stop = pending.remove(taskId);
    if (stop != null) {
      stop.cancel();
    }
  }

  /** Cancels all pending stops when the agent shuts down. */
  public void forgetAll() {
    pending.values().forEach(EventQueue.Scheduled::cancel);
    pending.clear();
  }
}
