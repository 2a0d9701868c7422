package dev.swarmsim.simulator.container.host;

import dev.swarmsim.scheduler.agent.ContainerEvent;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.container.ContainerHost;
import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.EngineException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The containers that the swarm agent runs on one machine. */
public final class TaskContainers {
  private final ContainerPlatform platform;
  private final ContainerHost host;
  private final Volumes volumes;
  private final RunningTasks running = new RunningTasks();
  private final ActiveContainers active = new ActiveContainers(running::count);
  private final Supplier<HostPorts> hostPorts;
  private final TreeMap<String, ContainerLifecycle> byTask = new TreeMap<>();

  /** Looked up only, never iterated. */
  private final Map<String, ContainerLifecycle> byContainerId = new HashMap<>();

  /** The number of containers created on this machine for each service slot. */
  private final Map<String, Integer> countBySlot = new HashMap<>();

  private Consumer<ContainerEvent> listener = _ -> {};
  private Function<Task, Map<String, String>> payloads = _ -> Map.of();

  /**
   * Creates an empty set of task containers.
   *
   * @param hostPorts supplies an allocator of the machine's free ports
   */
  public TaskContainers(
      ContainerPlatform platform, Volumes volumes, Supplier<HostPorts> hostPorts) {
    this.platform = platform;
    this.host = platform.containerHost(this::onEvent, _ -> {}, task -> payloads.apply(task));
    this.volumes = volumes;
    this.hostPorts = hostPorts;
  }

  /**
   * Replaces the listener for container events.
   *
   * @param files supplies the files to put into a task's container, as contents by path
   */
  public void listen(Consumer<ContainerEvent> agent, Function<Task, Map<String, String>> files) {
    listener = agent;
    payloads = files;
  }

  /** Detaches the agent, which gets no result for its operations in progress. */
  public void daemonGone() {
    listener = _ -> {};
  }

  private void onEvent(ContainerEvent event) {
    if (event instanceof ContainerEvent.Prepared(var taskId)) {
      of(taskId).ifPresent(this::created);
    }
    listener.accept(event);
  }

  private void created(Container container) {
    byContainerId.put(container.id(), byTask.get(container.task().getId()));
    createVolumes(container);
  }

  /** Creates the container's named volumes if they do not exist. */
  private void createVolumes(Container container) {
    for (Mount mount : container.task().getSpec().getContainer().getMountsList()) {
      if (mount.getType() == Mount.Type.VOLUME && !mount.getSource().isEmpty()) {
        volumes.mounted(mount, host.nowNanos());
      }
    }
  }

  /** Allocates the host ports. The scheduler does not know which ones standalone containers use. */
  private void allocatePorts(ContainerLifecycle lifecycle) {
    Container container = lifecycle.container().orElseThrow();
    if (lifecycle.isActive() || container.hostPorts().isEmpty()) {
      return;
    }
    List<PortConfig> ports =
        hostPorts.get().allocateAll(container, lifecycle.task().getEndpoint().getPortsList());
    Task.Builder task = container.task().toBuilder();
    task.getEndpointBuilder().clearPorts().addAllPorts(ports);
    lifecycle.edit(known -> known.with(task.build()));
  }

  Stream<ContainerLifecycle> lifecycles() {
    return byTask.values().stream();
  }

  /** Pulls the image and creates the container. */
  public void prepare(Task task) {
    lifecycle(task).prepare(platform.command(task));
  }

  /** Takes over the container of an imported task; see {@link ContainerLifecycle#adopt}. */
  public void adopt(Task task, OptionalLong startedNanos) {
    lifecycle(task).adopt(platform.command(task), startedNanos);
    of(task.getId()).ifPresent(this::created);
  }

  private ContainerLifecycle lifecycle(Task task) {
    return byTask.computeIfAbsent(task.getId(), _ -> newLifecycle(task));
  }

  private ContainerLifecycle newLifecycle(Task task) {
    String slot = task.getServiceAnnotations().getName() + "." + task.getSlot();
    int number = countBySlot.merge(slot, 1, Integer::sum);
    var lifecycle =
        new ContainerLifecycle(
            host, task, platform.behaviour(task), slot, Integer.toString(number));
    lifecycle.onChange(() -> active.update(lifecycle));
    return lifecycle;
  }

  /** Returns the index of the containers that are starting, running or paused. */
  public ActiveContainers active() {
    return active;
  }

  /** Returns the numbers of running containers. */
  public RunningTasks runningCounts() {
    return running;
  }

  /** Replaces the state of an existing container. */
  public void replace(Container container) {
    byTask.get(container.task().getId()).edit(_ -> container);
  }

  /** Starts the container that was prepared. */
  public void start(Task task) {
    if (of(task.getId()).isPresent()) {
      try {
        allocatePorts(lifecycle(task));
        lifecycle(task).start();
      } catch (EngineException inUse) {
        failStart(task, inUse.getMessage());
      }
    } else {
      listener.accept(
          new ContainerEvent.Failed(task.getId(), "No such container: " + task.getId()));
    }
  }

  /** Reports that the container that was prepared cannot start. */
  public void failStart(Task task, String error) {
    var failed = new ContainerEvent.Failed(task.getId(), "starting container failed: " + error);
    var _ = platform.after(0, () -> listener.accept(failed));
  }

  /** Stops the container, killing it after the grace period. */
  public void stop(Task task, long graceNanos) {
    lifecycle(task).stop(graceNanos);
  }

  /** Removes the container, even if it is running. */
  public void remove(String taskId) {
    ContainerLifecycle lifecycle = byTask.remove(taskId);
    if (lifecycle != null) {
      lifecycle.container().map(Container::id).ifPresent(byContainerId::remove);
      host.changes().report(WorldPart.CONTAINERS);
      lifecycle.end(ContainerLifecycle.KILLED, false);
    }
  }

  /** Returns the container of a task. */
  public Optional<Container> of(String taskId) {
    return Optional.ofNullable(byTask.get(taskId)).flatMap(ContainerLifecycle::container);
  }

  /** Returns all task containers, newest first. */
  public List<Container> all() {
    return unsorted()
        .sorted(
            Comparator.comparingLong(Container::createdAtNanos)
                .reversed()
                .thenComparing(Container::name))
        .toList();
  }

  Stream<Container> unsorted() {
    return byTask.values().stream().flatMap(lifecycle -> lifecycle.container().stream());
  }

  /** Returns the container with this full id. */
  public Optional<TaskContainer> withId(String containerId) {
    return Optional.ofNullable(byContainerId.get(containerId)).map(TaskContainer::new);
  }

  /**
   * Returns the running containers of a service ({@code web}), a slot ({@code web.1}) or a task
   * ({@code web.TASKID}).
   */
  public List<ContainerLifecycle> running(String target) {
    return byTask.values().stream()
        .filter(ContainerLifecycle::runs)
        .filter(lifecycle -> is(lifecycle, target))
        .toList();
  }

  private static boolean is(ContainerLifecycle lifecycle, String target) {
    String service = lifecycle.task().getServiceAnnotations().getName();
    String name = lifecycle.container().orElseThrow().name();
    boolean slot = target.startsWith(service + ".") && name.startsWith(target + ".");
    return slot
        || target.equals(service)
        || target.equals(service + "." + lifecycle.task().getId());
  }

  /**
   * Terminates all containers without publishing events.
   *
   * @return the number of containers that were running
   */
  public int end(int exitCode) {
    daemonGone();
    int ran = (int) byTask.values().stream().filter(ContainerLifecycle::runs).count();
    byTask.values().forEach(lifecycle -> lifecycle.end(exitCode, false));
    byTask.values().removeIf(lifecycle -> lifecycle.container().isEmpty());
    return ran;
  }

  /** Kills and removes all task containers. */
  public void forget() {
    var _ = end(ContainerLifecycle.KILLED);
    byTask.clear();
    byContainerId.clear();
  }

  Optional<ContainerLifecycle> lifecycleOf(String taskId) {
    return Optional.ofNullable(byTask.get(taskId));
  }
}
