package dev.swarmsim.simulator.container.host;

import dev.swarmsim.scheduler.agent.ContainerEvent;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.container.ContainerHost;
import dev.swarmsim.simulator.scenario.Behaviour;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** The services that a machine provides to its containers. */
public interface ContainerPlatform {
  /**
   * Creates the environment for a group of containers.
   *
   * @param events receives their events
   * @param runs called with a task when its process has started
   * @param payloads supplies the files to put into a container before it starts, as contents by
   *     path
   */
  ContainerHost containerHost(
      Consumer<ContainerEvent> events,
      Consumer<Task> runs,
      Function<Task, Map<String, String>> payloads);

  /** Returns the behaviour that the scenario defines for the task's container. */
  Behaviour behaviour(Task task);

  /** Returns the container's command as {@code docker ps} shows it. */
  String command(Task task);

  /** Schedules an action after a delay. */
  EventQueue.Scheduled after(long nanos, Runnable action);

  /** Creates a random stream for one purpose. */
  RandomGenerator randomStream(String purpose);
}
