package dev.swarmsim.simulator.container.local;

import dev.swarmsim.simulator.container.host.ContainerRuntime;
import dev.swarmsim.simulator.container.host.HostContainer;
import dev.swarmsim.simulator.container.host.StandaloneContainer;
import dev.swarmsim.simulator.container.host.TaskContainer;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Removes containers and their anonymous volumes. */
final class ContainerRemoval {
  private final ContainerRuntime containers;
  private final NodeVolumes nodeVolumes;
  private final ContainerPeers peers;
  private final ContainerEventPublisher events;

  ContainerRemoval(
      ContainerRuntime containers,
      NodeVolumes nodeVolumes,
      ContainerPeers peers,
      ContainerEventPublisher events) {
    this.peers = peers;
    this.nodeVolumes = nodeVolumes;
    this.containers = containers;
    this.events = events;
  }

  /**
   * Removes a container.
   *
   * @param force whether to kill it if it is running
   * @param volumes whether to remove its anonymous volumes
   * @throws dev.swarmsim.simulator.engine.EngineException if it is running and {@code force} is
   *     false
   */
  void remove(HostContainer found, boolean force, boolean volumes) {
    Container container = found.container();
    if (container.state() == Container.State.RESTARTING && !force) {
      throw ContainerErrors.removesRunning(container);
    }
    if (container.state().alive()) {
      if (!force) {
        throw ContainerErrors.removesRunning(container);
      }
      events.publish(container, "kill", Map.of("signal", "9"));
    }
    switch (found) {
      case StandaloneContainer own -> removeStandalone(own, volumes);
      case TaskContainer ofTask -> {
        ofTask.kill();
        containers.tasks().remove(container.task().getId());
        events.publish(container, "destroy", Map.of());
      }
    }
  }

  /** Removes a standalone container in any state. */
  void removeStandalone(StandaloneContainer own, boolean volumes) {
    if (own.container().state().alive()) {
      own.kill();
    }
    Container gone = own.container();
    containers.standalone().remove(own);
    peers.relink(gone.name(), Optional.empty());
    if (volumes) {
      nodeVolumes.removeAnonymous(gone);
    }
    events.publish(gone, "destroy", Map.of());
  }

  /**
   * Removes the matching stopped containers, including those of tasks, and returns their IDs. Their
   * volumes are kept.
   */
  List<String> prune(Predicate<Container> filter) {
    var removed = new ArrayList<String>();
    for (Container container : containers.all()) {
      boolean stopped =
          container.state() == Container.State.CREATED
              || container.state() == Container.State.EXITED;
      if (stopped && filter.test(container)) {
        removed.add(container.id());
        remove(containers.withId(container.id()).orElseThrow(), false, false);
      }
    }
    return List.copyOf(removed);
  }
}
