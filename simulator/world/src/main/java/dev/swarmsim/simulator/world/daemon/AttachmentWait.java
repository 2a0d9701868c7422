package dev.swarmsim.simulator.world.daemon;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.agent.ContainerEvent;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.time.EventQueue;
import dev.swarmsim.simulator.world.engine.EngineHost;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Keeps a task in state preparing until its node has a load-balancer address on each of its overlay
 * networks, and rejects it after 30 s (moby, {@code waitNodeAttachments}).
 *
 * <p>Docker waits before it creates the container. Here the two overlap, and the result of the
 * creation is held back.
 */
final class AttachmentWait {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final String ERROR =
      "node is missing network attachments, ip addresses may be exhausted";

  private final EngineHost host;
  private final Consumer<ContainerEvent> agent;
  private final Map<String, Held> held = new TreeMap<>();
  private List<NetworkAttachment> attachments = List.of();

  private record Held(Task task, EventQueue.Scheduled timeout) {}

  /**
   * @param agent receives the events that are not held back
   */
  AttachmentWait(EngineHost host, Consumer<ContainerEvent> agent) {
    this.host = host;
    this.agent = agent;
  }

  /** Passes an event on, unless it reports a prepared task whose node lacks an address. */
  void fromContainer(ContainerEvent event) {
    Optional<Task> waiting =
        event instanceof ContainerEvent.Prepared(var taskId)
            ? host.containers()
                .tasks()
                .of(taskId)
                .map(Container::task)
                .filter(task -> !isAttached(task))
            : Optional.empty();
    waiting.ifPresentOrElse(
        task ->
            held.put(
                task.getId(),
                new Held(task, host.after(TIMEOUT_NANOS, () -> reject(task.getId())))),
        () -> agent.accept(event));
  }

  /** Applies the node's attachments, and releases the tasks that have all theirs. */
  void attached(List<NetworkAttachment> current) {
    attachments = current;
    for (Held one : List.copyOf(held.values())) {
      if (isAttached(one.task())) {
        forget(one.task().getId());
        agent.accept(new ContainerEvent.Prepared(one.task().getId()));
      }
    }
  }

  /** Ends the wait of a task that is stopped or removed. */
  void forget(String taskId) {
    Optional.ofNullable(held.remove(taskId)).ifPresent(one -> one.timeout().cancel());
  }

  /** Ends all waits. */
  void forgetAll() {
    List.copyOf(held.keySet()).forEach(this::forget);
  }

  private void reject(String taskId) {
    held.remove(taskId);
    host.containers().tasks().remove(taskId);
    agent.accept(new ContainerEvent.Failed(taskId, ERROR));
  }

  private boolean isAttached(Task task) {
    for (NetworkAttachment needed : task.getNetworksList()) {
      Network network = needed.getNetwork();
      if (network.getDriverState().getName().equals(Networks.OVERLAY)
          && attachments.stream()
              .noneMatch(own -> own.getNetwork().getId().equals(network.getId()))) {
        return false;
      }
    }
    return true;
  }
}
