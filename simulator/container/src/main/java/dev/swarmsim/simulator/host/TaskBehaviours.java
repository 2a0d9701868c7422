package dev.swarmsim.simulator.host;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.scenario.Behaviour;

/** Defines how simulated containers behave: how long they take to start and how they exit. */
public interface TaskBehaviours {
  /** Returns the behaviour of a task's container. */
  Behaviour of(Task task);

  /** Returns the container's command as {@code docker ps} shows it. */
  String command(Task task);
}
