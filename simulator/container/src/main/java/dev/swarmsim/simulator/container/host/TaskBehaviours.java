package dev.swarmsim.simulator.container.host;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.CpuPlatform;
import java.util.List;

/** Defines how simulated containers behave: how long they take to start and how they exit. */
public interface TaskBehaviours {
  /** Returns the behaviour of a task's container. */
  Behaviour of(Task task);

  /** Returns the container's command as {@code docker ps} shows it. */
  String command(Task task);

  /** Returns the platforms that an image is built for; empty for all. */
  default List<CpuPlatform> platforms(String image) {
    return List.of();
  }
}
