package dev.swarmsim.simulator.swarm.world.daemon;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.agent.ContainerEvent;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.container.local.EngineHost;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.imported.OlderEngine;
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
 * creation is held back. A task whose networks cannot be combined is rejected immediately.
 */
final class AttachmentWait {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final String ERROR =
      "node is missing network attachments, ip addresses may be exhausted";

  private final EngineHost host;
  private final boolean connectsOneByOne;
  private final Consumer<ContainerEvent> agent;
  private final Map<String, Held> held = new TreeMap<>();
  private List<NetworkAttachment> attachments = List.of();

  private record Held(Task task, EventQueue.Scheduled timeout) {}

  /**
   * @param engineVersion the node's, which is that of the real one if it was imported
   * @param agent receives the events that are not held back
   */
  AttachmentWait(EngineHost host, String engineVersion, Consumer<ContainerEvent> agent) {
    this.connectsOneByOne = OlderEngine.of(engineVersion).major() < 25;
    this.host = host;
    this.agent = agent;
  }

  /** Passes an event on, unless it reports a prepared task whose node lacks an address. */
  void fromContainer(ContainerEvent event) {
    Optional<Task> prepared =
        event instanceof ContainerEvent.Prepared(var taskId)
            ? host.containers().tasks().of(taskId).map(Container::task)
            : Optional.empty();
    Optional<String> conflict = prepared.flatMap(this::conflict);
    if (conflict.isPresent()) {
      hold(prepared.get(), 0, conflict.get());
    } else if (prepared.isPresent() && !isAttached(prepared.get())) {
      hold(prepared.get(), TIMEOUT_NANOS, ERROR);
    } else {
      agent.accept(event);
    }
  }

  private void hold(Task task, long nanos, String error) {
    held.put(task.getId(), new Held(task, host.after(nanos, () -> reject(task.getId(), error))));
  }

  /**
   * Before Engine 25, a task's container is created on its first network and then connected to the
   * rest, which the host network does not allow (moby, {@code updateNetworkSettings}). The ingress
   * network comes first.
   */
  private Optional<String> conflict(Task task) {
    if (!connectsOneByOne || task.getNetworksCount() < 2) {
      return Optional.empty();
    }
    int hostAt =
        task.getNetworksList().stream()
            .map(own -> ObjectKind.NETWORK.name(own.getNetwork()))
            .toList()
            .indexOf("host");
    return hostAt < 0
        ? Optional.empty()
        : Optional.of(
            hostAt == 0
                ? "container sharing network namespace with another container or host cannot be"
                    + " connected to any other network"
                : "container cannot be disconnected from host network or connected to host"
                    + " network");
  }

  /** Applies the node's attachments, and releases the tasks that have all theirs. */
  void attached(List<NetworkAttachment> current) {
    attachments = current;
    for (Held one : List.copyOf(held.values())) {
      if (isAttached(one.task()) && conflict(one.task()).isEmpty()) {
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

  private void reject(String taskId, String error) {
    held.remove(taskId);
    host.containers().tasks().remove(taskId);
    agent.accept(new ContainerEvent.Failed(taskId, error));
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
