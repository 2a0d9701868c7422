package dev.swarmsim.simulator.host;

import dev.swarmsim.scheduler.agent.ContainerEvent;
import dev.swarmsim.scheduler.model.Endpoint;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.container.Ground;
import dev.swarmsim.simulator.container.Life;
import dev.swarmsim.simulator.engine.Container;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The containers that the swarm agent runs on one machine. */
public final class TaskContainers {
  private final Grounds grounds;
  private final Ground ground;
  private final Volumes volumes;
  private final Supplier<List<Container>> neighbours;
  private final TreeMap<String, Life> byTask = new TreeMap<>();

  /** The number of containers created on this machine for each service slot. */
  private final TreeMap<String, Integer> lives = new TreeMap<>();

  private Consumer<ContainerEvent> listener = event -> {};
  private Function<Task, Map<String, String>> payloads = task -> Map.of();

  /**
   * Creates an empty set of task containers.
   *
   * @param allContainers supplies all containers of the machine, to find free ports
   */
  public TaskContainers(Grounds grounds, Volumes volumes, Supplier<List<Container>> neighbours) {
    this.grounds = grounds;
    this.ground = grounds.ground(this::heard, this::publish, task -> payloads.apply(task));
    this.volumes = volumes;
    this.neighbours = neighbours;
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
    listener = event -> {};
  }

  private void heard(ContainerEvent event) {
    if (event instanceof ContainerEvent.Prepared(var taskId)) {
      of(taskId).ifPresent(this::keepVolumes);
    }
    listener.accept(event);
  }

  /** Creates the container's named volumes if they do not exist. */
  private void keepVolumes(Container container) {
    for (Mount mount : container.task().getSpec().getContainer().getMountsList()) {
      if (mount.getType() == Mount.Type.VOLUME && !mount.getSource().isEmpty()) {
        volumes.mounted(mount, ground.nowNanos());
      }
    }
  }

  /** Allocates the unnumbered host ports when the container starts. */
  private void publish(Task task) {
    List<PortConfig> wanted = task.getEndpoint().getPortsList();
    if (wanted.stream().noneMatch(HostPorts::isToBeChosen)) {
      return;
    }
    var free = new HostPorts(neighbours.get());
    Endpoint.Builder given = task.getEndpoint().toBuilder().clearPorts();
    for (PortConfig port : wanted) {
      given.addPorts(HostPorts.isToBeChosen(port) ? free.give(port).orElse(port) : port);
    }
    life(task).edit(known -> known.with(known.task().toBuilder().setEndpoint(given).build()));
  }

  /** Pulls the image and creates the container. */
  public void prepare(Task task) {
    life(task).prepare(grounds.command(task));
  }

  private Life life(Task task) {
    return byTask.computeIfAbsent(task.getId(), id -> begun(task));
  }

  private Life begun(Task task) {
    String slot =
        String.format(Locale.ROOT, "%s.%d", task.getServiceAnnotations().getName(), task.getSlot());
    int number = lives.merge(slot, 1, Integer::sum);
    return new Life(ground, task, grounds.behaviour(task), slot, Integer.toString(number));
  }

  /** Starts the container that was prepared. */
  public void start(Task task) {
    if (of(task.getId()).isPresent()) {
      life(task).start();
    } else {
      listener.accept(
          new ContainerEvent.Failed(task.getId(), "No such container: " + task.getId()));
    }
  }

  /** Stops the container, killing it after the grace period. */
  public void stop(Task task, long graceNanos) {
    life(task).stop(graceNanos);
  }

  /** Removes the container, even if it is running. */
  public void remove(String taskId) {
    Life life = byTask.remove(taskId);
    if (life != null) {
      life.cancel();
    }
  }

  /** Returns the container of a task. */
  public Optional<Container> of(String taskId) {
    return Optional.ofNullable(byTask.get(taskId)).flatMap(Life::container);
  }

  /** Returns all task containers, newest first. */
  public List<Container> all() {
    return byTask.values().stream()
        .flatMap(life -> life.container().stream())
        .sorted(
            Comparator.comparingLong(Container::createdAtNanos)
                .reversed()
                .thenComparing(Container::name))
        .toList();
  }

  /** Returns the container with this full id. */
  public Optional<TaskContainer> withId(String containerId) {
    return byTask.values().stream()
        .filter(life -> life.container().filter(c -> c.id().equals(containerId)).isPresent())
        .findFirst()
        .map(TaskContainer::new);
  }

  /**
   * Returns the running containers of a service ({@code web}) or of one of its slots ({@code
   * web.1}).
   */
  public List<Life> running(String target) {
    return byTask.values().stream().filter(Life::runs).filter(life -> is(life, target)).toList();
  }

  private static boolean is(Life life, String target) {
    String service = life.task().getServiceAnnotations().getName();
    String name = life.container().orElseThrow().name();
    boolean slot = target.startsWith(service + ".") && name.startsWith(target + ".");
    return slot || target.equals(service);
  }

  /**
   * Terminates all containers without publishing events.
   *
   * @return the number of containers that were running
   */
  public int end(int exitCode) {
    daemonGone();
    int ran = (int) byTask.values().stream().filter(Life::runs).count();
    byTask.values().forEach(life -> life.end(exitCode, false));
    byTask.values().removeIf(life -> life.container().isEmpty());
    return ran;
  }

  /** Kills and removes all task containers. */
  public void forget() {
    var unused = end(Life.KILLED);
    byTask.clear();
  }
}
