package dev.swarmsim.simulator.engine;

import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Task;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Snapshot of a task container or a standalone container. Times are virtual nanoseconds.
 *
 * @param id 64 hexadecimal digits
 * @param name such as {@code web.1.TASKID}
 * @param task its task; for a standalone container, its configuration expressed as a task
 * @param command the command as shown by {@code docker ps}, without quotes
 * @param startedAtNanos 0 until it starts
 * @param endedAtNanos 0 until it exits
 * @param exitCode valid after it exits
 * @param healthLog the latest health check results
 * @param oomKilled whether it was killed because it ran out of memory
 * @param own the create request of a standalone container; empty for a task container
 * @param restarts the number of restarts caused by its restart policy
 */
public record Container(
    String id,
    String name,
    Task task,
    String command,
    State state,
    long createdAtNanos,
    long startedAtNanos,
    long endedAtNanos,
    int exitCode,
    Health health,
    HealthLog healthLog,
    boolean oomKilled,
    Optional<ContainerPlan> own,
    int restarts) {

  /** Creates a task container that has no health check and was not OOM-killed. */
  public Container(
      String id,
      String name,
      Task task,
      String command,
      State state,
      long createdAtNanos,
      long startedAtNanos,
      long endedAtNanos,
      int exitCode) {
    this(
        id,
        name,
        task,
        command,
        state,
        createdAtNanos,
        startedAtNanos,
        endedAtNanos,
        exitCode,
        Health.NONE,
        HealthLog.EMPTY,
        false,
        Optional.empty(),
        0);
  }

  /** Lifecycle state of a container. */
  public enum State {
    CREATED("created"),
    RUNNING("running"),
    PAUSED("paused"),
    RESTARTING("restarting"),
    EXITED("exited");

    private final String word;

    State(String word) {
      this.word = word;
    }

    /** Returns Docker's name for the state. */
    public String word() {
      return word;
    }

    /** Returns whether the container has a process. */
    public boolean alive() {
      return this == RUNNING || this == PAUSED;
    }
  }

  /** Health status; {@code NONE} without a health check. */
  public enum Health {
    NONE("none"),
    STARTING("starting"),
    HEALTHY("healthy"),
    UNHEALTHY("unhealthy");

    private final String word;

    Health(String word) {
      this.word = word;
    }

    /** Returns Docker's name for the status. */
    public String word() {
      return word;
    }
  }

  /** Returns whether this is a standalone container, which belongs to no task. */
  public boolean isOwn() {
    return own.isPresent();
  }

  /** Returns the ports published on its host. */
  public List<PortConfig> hostPorts() {
    return task.getEndpoint().getPortsList().stream()
        .filter(port -> port.getPublishMode() == PortConfig.PublishMode.HOST)
        .toList();
  }

  /** Returns whether a standalone container is on a network that can publish ports. */
  public boolean hasOwnPorts() {
    return task.getNetworksList().stream()
        .map(NetworkAttachment::getNetwork)
        .anyMatch(network ->
            !network.getSpec().getInternal()
                && !network.getDriverState().getName().matches("host|null|macvlan|ipvlan"));
  }

  /** Returns the addresses on which a host port listens. */
  public static List<String> addressesOf(PortConfig port) {
    return port.getHostIp().isEmpty() ? List.of("0.0.0.0", "::") : List.of(port.getHostIp());
  }

  /** Returns a copy that started running at the given time. */
  public Container running(long nowNanos, Health now) {
    return new Container(
        id,
        name,
        withError(""),
        command,
        State.RUNNING,
        createdAtNanos,
        nowNanos,
        0,
        0,
        now,
        HealthLog.EMPTY,
        false,
        own,
        restarts);
  }

  /** Returns a copy with another health status. */
  public Container with(Health now) {
    return changed(name, task, state, now, own, restarts);
  }

  /** Returns a copy with another health log. */
  public Container with(HealthLog log) {
    return new Container(
        id,
        name,
        task,
        command,
        state,
        createdAtNanos,
        startedAtNanos,
        endedAtNanos,
        exitCode,
        health,
        log,
        oomKilled,
        own,
        restarts);
  }

  /** Returns a copy in another state. */
  public Container with(State now) {
    return changed(name, task, now, health, own, restarts);
  }

  /** Returns a copy with another task. */
  public Container with(Task other) {
    return changed(name, other, state, health, own, restarts);
  }

  /** Returns a copy with another plan and that plan's name. */
  public Container with(ContainerPlan other) {
    return changed(other.name(), task, state, health, Optional.of(other), restarts);
  }

  /** Returns whether a start has been attempted. */
  public boolean wasStarted() {
    return startedAtNanos > 0 || state != State.CREATED || !startError().isEmpty();
  }

  /** Returns why the latest start failed; empty if it succeeded. */
  public String startError() {
    return task.getStatus().getErr();
  }

  /** Returns a copy whose start has failed. */
  public Container notStarted(int code, String error) {
    return new Container(
        id,
        name,
        withError(error),
        command,
        state == State.RESTARTING ? State.EXITED : state,
        createdAtNanos,
        startedAtNanos,
        endedAtNanos,
        code,
        health,
        healthLog,
        oomKilled,
        own,
        restarts);
  }

  private Task withError(String error) {
    return error.equals(startError())
        ? task
        : task.toBuilder().setStatus(task.getStatus().toBuilder().setErr(error)).build();
  }

  /** Returns a copy that is waiting to restart. */
  public Container restarting() {
    return changed(name, task, State.RESTARTING, health, own, restarts + 1);
  }

  private Container changed(
      String newName,
      Task newTask,
      State newState,
      Health newHealth,
      Optional<ContainerPlan> newOwn,
      int newRestarts) {
    return new Container(
        id,
        newName,
        newTask,
        command,
        newState,
        createdAtNanos,
        startedAtNanos,
        endedAtNanos,
        exitCode,
        newHealth,
        healthLog,
        oomKilled,
        newOwn,
        newRestarts);
  }

  /** Returns a copy that exited at the given time. */
  public Container ended(long nowNanos, int code, boolean outOfMemory) {
    return new Container(
        id,
        name,
        task,
        command,
        State.EXITED,
        createdAtNanos,
        startedAtNanos,
        nowNanos,
        code,
        health,
        healthLog,
        outOfMemory,
        own,
        restarts);
  }

  /** Returns the command and arguments of its spec. */
  public List<String> givenCommand() {
    var spec = task.getSpec().getContainer();
    return Stream.concat(spec.getCommandList().stream(), spec.getArgsList().stream()).toList();
  }

  /** Returns the variables of its spec, as {@code NAME=VALUE}. */
  public List<String> givenEnvironment() {
    return task.getSpec().getContainer().getEnvList();
  }

  /** Returns the image as its spec names it. */
  public String imageName() {
    return task.getSpec().getContainer().getImage();
  }
}
