package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.agent.ContainerEvent;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.base.time.ChangeCounter;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.container.files.HostFiles;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.VolumeInfo;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.CpuPlatform;
import dev.swarmsim.simulator.scenario.NodePlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The machine as a container uses it: time, random streams, images, and events to the agent. */
public interface ContainerHost {
  /** Returns the virtual time in nanoseconds. */
  long nowNanos();

  /** Schedules an action after a delay in virtual time. */
  EventQueue.Scheduled after(long nanos, Runnable action);

  /** Scales the normal duration of an operation by the machine's current slowdown. */
  long slowed(long nanos);

  /** Sends a container event to the agent. */
  void notifyAgent(ContainerEvent event);

  /** Called when a container starts running. The agent is only notified once it is also healthy. */
  default void running(Task task) {
    // Optional callback.
  }

  /** Reports a Docker event that is not a task transition, such as {@code oom}. */
  default void publish(Container container, String action) {
    // Optional callback.
  }

  /** Creates the random stream for a purpose and names. */
  RandomGenerator randomStream(String purpose, String... names);

  /** Returns whether the registry is unreachable for a pull that starts now. */
  default boolean registryUnreachable() {
    return false;
  }

  /** Starts an image pull and draws its duration and outcome. */
  default ImageStore.Pull pull(Behaviour.Image image, RandomGenerator random) {
    long takes = slowed(image.pull().draw(random));
    boolean fails =
        registryUnreachable() || image.missing() || image.pulling().happens(nowNanos(), random);
    return new ImageStore.Pull(nowNanos() + takes, !fails);
  }

  /** Returns the contents of a task's secret and config files, by path in the container. */
  default Map<String, String> payloads(Task task) {
    return Map.of();
  }

  /**
   * Checks that the machine can create the networks and volumes of a task.
   *
   * @throws EngineException if it cannot
   */
  default void checkNetworksAndVolumes(Task task) {
    // A host without networks and volumes accepts all.
  }

  /** Returns the machine's volume of this name, if it exists. */
  default Optional<VolumeInfo> volume(String name) {
    return Optional.empty();
  }

  /** Returns the memory that the machine's containers share; empty if each has all of it. */
  default Optional<SharedMemory> sharedMemory() {
    return Optional.empty();
  }

  /** Returns the platforms that an image is built for; empty for all. */
  default List<CpuPlatform> platformsOf(String image) {
    return List.of();
  }

  /**
   * Mounts a container's NFS volumes, and connects its log driver.
   *
   * @throws EngineException if a server cannot be reached
   */
  default void connectServers(Container container) {
    // A host without faults reaches all.
  }

  /** Returns the machine's local images. */
  ImageStore images();

  /** Returns the machine's volumes and bind sources. */
  HostFiles files();

  /** Returns the machine's settings from the scenario. */
  NodePlan plan();

  /** Returns the machine's network. */
  default MachineNetwork network() {
    throw new UnsupportedOperationException("network tools need a host that overrides network()");
  }

  /** Returns what the machines of the world share about registries. */
  default RegistryDirectory registries() {
    return new RegistryDirectory();
  }

  /** Returns the changes of its world. By default nothing observes them. */
  default ChangeCounter changes() {
    return new EventQueue().changes();
  }
}
