package dev.swarmsim.simulator.world.engine;

import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerRefusals;
import dev.swarmsim.simulator.host.ContainerRuntime;
import dev.swarmsim.simulator.host.HostContainer;
import dev.swarmsim.simulator.host.StandaloneContainer;
import dev.swarmsim.simulator.host.TaskContainer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** How a daemon removes containers, and with them the volumes that were made for them alone. */
final class ContainerRemoval {
  private final ContainerRuntime containers;
  private final StandaloneContainerEvents events;

  ContainerRemoval(ContainerRuntime containers, StandaloneContainerEvents events) {
    this.containers = containers;
    this.events = events;
  }

  /**
   * Removes a container.
   *
   * @param force also if it runs
   * @param volumes with the volumes without a name that were made for it
   * @throws dev.swarmsim.simulator.engine.EngineException if it runs and is not forced to go
   */
  void remove(HostContainer found, boolean force, boolean volumes) {
    Container container = found.container();
    if (container.state().alive()) {
      if (!force) {
        throw ContainerRefusals.removesRunning(container);
      }
      events.tell(container, "kill", Map.of("signal", "9"));
    }
    switch (found) {
      case StandaloneContainer own -> removeOwn(own, volumes);
      case TaskContainer ofTask -> {
        ofTask.kill();
        containers.tasks().remove(container.task().getId());
        events.tell(container, "destroy", Map.of());
      }
    }
  }

  /** Removes one of one's own, whatever it does. */
  void removeOwn(StandaloneContainer own, boolean volumes) {
    if (own.container().state().alive()) {
      own.kill();
    }
    Container gone = own.container();
    containers.standalone().remove(own);
    if (volumes) {
      NodeVolumes.removeAnonymous(containers, gone);
    }
    events.tell(gone, "destroy", Map.of());
  }

  /** Removes those chosen that do not run, those of tasks too; their ids. */
  List<String> prune(Predicate<Container> chosen) {
    var removed = new ArrayList<String>();
    for (Container container : containers.all()) {
      boolean stands =
          container.state() == Container.State.CREATED
              || container.state() == Container.State.EXITED;
      if (stands && chosen.test(container)) {
        removed.add(container.id());
        remove(containers.withId(container.id()).orElseThrow(), false, true);
      }
    }
    return List.copyOf(removed);
  }
}
