package dev.swarmsim.simulator.swarm.world.daemon;

import dev.swarmsim.scheduler.agent.ContainerEvent;
import dev.swarmsim.scheduler.mesh.Dns;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.simulator.container.host.TaskContainers;
import dev.swarmsim.simulator.engine.Container;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the containers that exited or were removed while no agent was running. */
final class MissedExits {
  private MissedExits() {}

  /** Returns an event for each running task whose container does not run. */
  static List<ContainerEvent> of(List<Task> tasks, TaskContainers containers) {
    var events = new ArrayList<ContainerEvent>();
    for (Task task : tasks) {
      if (task.getStatus().getState() != TaskState.RUNNING) {
        continue;
      }
      Optional<Container> container = containers.of(task.getId());
      if (container.isEmpty()) {
        events.add(
            new ContainerEvent.Failed(
                task.getId(), "No such container: " + Dns.containerName(task)));
      } else if (!container.get().state().alive()) {
        events.add(new ContainerEvent.Exited(task.getId(), container.get().exitCode(), ""));
      }
    }
    return events;
  }
}
