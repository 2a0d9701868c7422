package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.agent.ContainerEvent;
import dev.swarmsim.scheduler.model.HealthCheck;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.container.settings.StartChecks;
import dev.swarmsim.simulator.engine.ChangedFile;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerPlan;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.ExecPlan;
import dev.swarmsim.simulator.engine.ExecReader;
import dev.swarmsim.simulator.engine.HealthLog;
import dev.swarmsim.simulator.engine.LogEntry;
import dev.swarmsim.simulator.engine.LogLine;
import dev.swarmsim.simulator.image.Image;
import dev.swarmsim.simulator.scenario.Behaviour;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Lifecycle of one container, from create to remove.
 *
 * <p>{@link ContainerStartup} pulls the image, then creates and starts the container. {@link
 * PlannedExit} decides when it exits or runs out of memory, {@link StopReaction} how it reacts to a
 * stop, and {@link HealthProbe} whether it is healthy.
 */
public final class ContainerLifecycle {
  /** Exit code after SIGKILL (128 + 9): out of memory, stop grace period expired, or killed. */
  public static final int KILLED = 137;

  private static final String UNHEALTHY = "dockerexec: unhealthy container";

  private final ContainerHost host;
  private final Task task;
  private final Behaviour behaviour;
  private final Function<String, RandomGenerator> random;

  /** The pending transition: create, start or exit. */
  private final OneShotTimer timer;

  private final ContainerStartup startup;
  private final ExitTimer exitTimer;
  private final Processes processes;
  private final List<CompletableFuture<Integer>> awaitEnd = new ArrayList<>();
  private Optional<Container> container = Optional.empty();
  private Optional<HealthProbe> probe = Optional.empty();
  private Optional<EngineException> startError = Optional.empty();
  private Runnable changed = () -> {};

  /** Numbers of active faults that fail the health check and that hang the process. */
  private int healthFaults;

  private int hangs;

  /** Whether a stop or kill is in progress, which overrides the command's planned exit. */
  private boolean stopping;

  /** Whether a start is in progress. */
  private boolean starting;

  /**
   * Creates the lifecycle of a task's container. The container exists after {@link #prepare}.
   *
   * @param streamNames names that distinguish its random streams from those of other containers
   */
  public ContainerLifecycle(
      ContainerHost host, Task task, Behaviour behaviour, String... streamNames) {
    this(host, task, Optional.empty(), behaviour, streamNames);
  }

  /** Creates the lifecycle of a standalone container ({@code docker run}). */
  public ContainerLifecycle(
      ContainerHost host, ContainerPlan standalone, Behaviour behaviour, String... streamNames) {
    this(host, standalone.task(), Optional.of(standalone), behaviour, streamNames);
  }

  private ContainerLifecycle(
      ContainerHost host,
      Task task,
      Optional<ContainerPlan> standalone,
      Behaviour behaviour,
      String... streamNames) {
    this.host = host;
    this.task = standalone.isPresent() ? task : Templates.filled(task, host.plan().name());
    this.behaviour = behaviour;
    this.random = purpose -> host.randomStream(purpose, streamNames);
    this.timer = new OneShotTimer(host);
    this.startup = new ContainerStartup(host, timer, this.task, standalone, behaviour, random);
    this.exitTimer = new ExitTimer(host, timer, end -> exited(end.code(), "", end.outOfMemory()));
    this.processes =
        new Processes(
            host,
            behaviour,
            this::container,
            this::rescheduleExit,
            () -> stopByUser(Long.MAX_VALUE));
  }

  /** Returns the container; empty until it is created. */
  public Optional<Container> container() {
    return container;
  }

  /** Returns the image of the created container, and what it runs. */
  public ImageProgram program() {
    return processes.program();
  }

  /** Returns the files of the created container. */
  public ContainerFiles files() {
    return new ContainerFiles(processes, host, program().image());
  }

  ContainerHost host() {
    return host;
  }

  /** Returns the task that the container runs. */
  public Task task() {
    return task;
  }

  /** Returns whether the container has started and not exited. */
  public boolean runs() {
    return container.filter(known -> known.state().alive()).isPresent();
  }

  /**
   * Pulls the image and creates the container. An existing container is reported as prepared
   * immediately.
   *
   * @param command the command as {@code docker ps} shows it
   */
  public void prepare(String command) {
    if (container.isPresent()) {
      // The agent repeats the request after a daemon restart.
      setStarting(false);
      timer.after(0, () -> host.notifyAgent(new ContainerEvent.Prepared(task.getId())));
      return;
    }
    startup.create(command, this::created);
  }

  private void created(Container now, Image image) {
    container = Optional.of(now);
    processes.created(new ImageProgram(image, now), host.payloads(task));
    host.notifyAgent(new ContainerEvent.Prepared(task.getId()));
  }

  /** Returns whether the container is starting or running, and so holds its addresses and ports. */
  public boolean isActive() {
    return starting || runs();
  }

  /** Starts the prepared container. */
  public void start() {
    if (runs()) {
      // A restarted agent repeats the request. If the container is stopping, the exit event
      // follows.
      if (!stopping) {
        timer.after(0, this::reportStarted);
      }
      return;
    }
    setStarting(true);
    startup.start(
        () ->
            StartChecks.run(
                container.orElseThrow(),
                program().image(),
                () -> files().all(),
                host.plan(),
                host::volume),
        this::started,
        this::startFailed);
  }

  /** Records why the container did not start. */
  public void startFailed(EngineException error) {
    startError = Optional.of(error);
    edit(known -> known.notStarted(StartChecks.exitCode(error), error.getMessage()));
    setStarting(false);
    processes.detach(StartChecks.exitCode(error));
  }

  /** Returns the error of the latest start that failed. */
  public Optional<EngineException> startError() {
    return startError;
  }

  private void started() {
    Optional<HealthCheck> check = healthCheck().filter(HealthChecks::isRunnable);
    var health = check.isPresent() ? Container.Health.STARTING : Container.Health.NONE;
    edit(known -> known.running(host.nowNanos(), health));
    setStarting(false);
    stopping = false;
    if (!program().image().files().isEmpty()) {
      files().populateVolumes();
    }
    processes.begin();
    exitTimer.begin(planExit());
    beginProbe(check);
    host.publish(container.orElseThrow(), "start");
    host.running(task);
    reportStarted();
  }

  /**
   * Takes over the container of an imported task, without delays, checks or events.
   *
   * @param startedNanos since when it has been running and healthy; empty if it is only created
   */
  public void adopt(String command, OptionalLong startedNanos) {
    container = Optional.of(startup.existing(command));
    processes.created(
        new ImageProgram(startup.publicImage(), container.get()), host.payloads(task));
    if (startedNanos.isPresent()) {
      Optional<HealthCheck> check = healthCheck().filter(HealthChecks::isRunnable);
      var health = check.isPresent() ? Container.Health.HEALTHY : Container.Health.NONE;
      edit(known -> known.running(startedNanos.getAsLong(), health));
      processes.begin();
      exitTimer.adopt(
          planExit(),
          processes.ageNanos(),
          !behaviour.exits().isEmpty() || behaviour.memory().isPresent());
      beginProbe(check);
    }
  }

  private Optional<HealthCheck> healthCheck() {
    return HealthChecks.checkOf(program().healthSpec(), behaviour);
  }

  /**
   * Returns what the health check needs and the simulation lacks, such as "the program pg_isready",
   * if a probe has passed only by assumption.
   */
  public Optional<String> healthAssumption() {
    return probe.flatMap(HealthProbe::assumption);
  }

  private void beginProbe(Optional<HealthCheck> check) {
    probe =
        check.map(
            known ->
                new HealthProbe(
                    known,
                    HealthChecks.modelOf(behaviour),
                    host,
                    random.apply("health"),
                    new HealthListener()));
    probe.ifPresent(HealthProbe::begin);
  }

  private Optional<PlannedExit> planExit() {
    long start = container.orElseThrow().startedAtNanos();
    return PlannedExit.of(
        behaviour,
        container.orElseThrow().task().getSpec(),
        processes::exit,
        start,
        host.plan(),
        random.apply("exit"));
  }

  /** Recomputes the exit time after a change of the memory limit, of a file, or of the input. */
  public void rescheduleExit() {
    if (!stopping && processes.running()) {
      exitTimer.reschedule(planExit(), processes.ageNanos());
    }
  }

  /** Runs a command in the container's own working directory. */
  public ExecProcess exec(ExecPlan plan, ExecReader reader) {
    return exec(plan, "", reader);
  }

  /**
   * Runs a command in the container ({@code docker exec}), which must be running.
   *
   * @param directory the working directory; empty for that of the container
   */
  public ExecProcess exec(ExecPlan plan, String directory, ExecReader reader) {
    return processes.exec(plan, directory, reader);
  }

  /** Attaches a client to the main process's future output and returns its standard input. */
  public ProcessStdin attach(ExecReader reader) {
    return processes.attach(reader);
  }

  /** Reports the start to the agent, unless the health check has yet to pass. */
  private void reportStarted() {
    Container now = container.orElseThrow();
    if (now.health() != Container.Health.STARTING
        && (now.health() != Container.Health.NONE || healthCheck().isEmpty())) {
      host.notifyAgent(new ContainerEvent.Started(task.getId(), now.id(), now.hostPorts()));
    }
  }

  private final class HealthListener implements HealthProbe.Listener {
    @Override
    public Optional<CheckProcess> start(HealthCheck check) {
      return behaviour.health().isPresent()
          ? Optional.empty()
          : Optional.of(new CheckProcess(processes, host, check.getTestList()));
    }

    @Override
    public void probed(HealthLog.Entry entry, long failures) {
      edit(known -> known.with(known.healthLog().with(entry, failures)));
    }

    @Override
    public void healthy() {
      setHealth(Container.Health.HEALTHY);
      reportStarted();
    }

    /** Stops a task's container. An unhealthy process ignores SIGTERM, so it is killed. */
    @Override
    public void unhealthy() {
      setHealth(Container.Health.UNHEALTHY);
      if (container.orElseThrow().isOwn()) {
        // A standalone container is not replaced: it keeps running and may recover.
        return;
      }
      probe.ifPresent(HealthProbe::end);
      stopping = true;
      long grace = Defaults.stopGracePeriodNanos(task.getSpec().getContainer());
      timer.after(grace, () -> exited(KILLED, UNHEALTHY, false));
    }
  }

  private void setHealth(Container.Health health) {
    if (container.orElseThrow().health() != health) {
      edit(known -> known.with(health));
      host.publish(container.orElseThrow(), "health_status: " + health.word());
    }
  }

  private void exited(int code, String reason, boolean outOfMemory) {
    if (outOfMemory) {
      host.publish(container.orElseThrow(), "oom");
    }
    ended(new ContainerEvent.Exited(task.getId(), code, reason), code, outOfMemory);
  }

  /** Records the exit and notifies the agent before any client that waits for it. */
  private void ended(ContainerEvent event, int code, boolean outOfMemory) {
    close(code, outOfMemory);
    host.notifyAgent(event);
    notifyWaiters(code);
  }

  /** Stops the container for the agent: SIGTERM, then SIGKILL after the grace period. */
  public void stop(long graceNanos) {
    if (!runs()) {
      setStarting(false);
      int code = container.map(Container::exitCode).orElse(0);
      timer.after(0, () -> host.notifyAgent(new ContainerEvent.Stopped(task.getId(), code)));
      return;
    }
    terminate(
        graceNanos, code -> ended(new ContainerEvent.Stopped(task.getId(), code), code, false));
  }

  /**
   * Stops the container for a user: SIGTERM, then SIGKILL after the grace period. The agent sees an
   * unrequested exit.
   *
   * @param graceNanos the grace period; {@code Long.MAX_VALUE} to send only SIGTERM
   */
  public void stopByUser(long graceNanos) {
    if (runs()) {
      // In Docker, a negative timeout means no limit.
      terminate(graceNanos < 0 ? Long.MAX_VALUE : graceNanos, code -> exited(code, "", false));
    }
  }

  private void terminate(long graceNanos, IntConsumer ended) {
    Container now = container.orElseThrow();
    var reaction =
        StopReaction.of(
            now,
            hangs > 0,
            behaviour.stop(),
            processes.ageNanos(),
            processes.commandModel(),
            () -> host.slowed(behaviour.stop().takes().draw(random.apply("stop"))));
    if (reaction.needsNanos() == StopReaction.NEVER && graceNanos == Long.MAX_VALUE) {
      return;
    }
    processes.sendSigterm();
    boolean killed = reaction.needsNanos() > graceNanos;
    probe.ifPresent(HealthProbe::end);
    stopping = true;
    timer.after(
        killed
            ? graceNanos + host.slowed(behaviour.stop().killing().draw(random.apply("kill")))
            : reaction.needsNanos(),
        () -> ended.accept(killed ? KILLED : reaction.code()));
  }

  /** Pauses or unpauses the container. Its planned exit is postponed by the length of the pause. */
  public void pause(boolean paused) {
    hang(paused);
    if (paused) {
      exitTimer.pause();
      edit(known -> known.with(Container.State.PAUSED));
    } else {
      edit(known -> known.with(Container.State.RUNNING));
      exitTimer.resume();
      processes.resume();
    }
  }

  /** Returns a future for the exit code of the next exit, whatever its cause. */
  public CompletableFuture<Integer> nextEnd() {
    var waits = new CompletableFuture<Integer>();
    awaitEnd.add(waits);
    return waits;
  }

  /** Updates container attributes other than its lifecycle state. */
  public void edit(UnaryOperator<Container> change) {
    container = container.map(change);
    changed.run();
  }

  private void setStarting(boolean now) {
    starting = now;
    changed.run();
  }

  /**
   * Sets the callback that follows every edit of the container and every change of {@link
   * #isActive}.
   */
  public void onChange(Runnable callback) {
    changed = callback;
  }

  /** Kills the container with the given exit code. The agent sees an unrequested exit. */
  public void kill(int code) {
    if (runs()) {
      exited(code, "", false);
    }
  }

  /** Ends the container without notifying the agent, and cancels its timers. */
  public void end(int code, boolean outOfMemory) {
    boolean ran = runs();
    close(code, outOfMemory);
    if (ran) {
      notifyWaiters(code);
    }
  }

  private void close(int code, boolean outOfMemory) {
    cancel();
    if (runs()) {
      stopping = true;
      processes.end(code);
      edit(known -> known.ended(host.nowNanos(), code, outOfMemory));
    }
  }

  private void notifyWaiters(int code) {
    List<CompletableFuture<Integer>> waiting = List.copyOf(awaitEnd);
    awaitEnd.clear();
    waiting.forEach(waits -> waits.complete(code));
  }

  /** Adds ({@code true}) or removes one fault that makes every health probe fail. */
  public void failHealthChecks(boolean now) {
    healthFaults += now ? 1 : -1;
    probe.ifPresent(known -> known.failing(healthFaults > 0));
  }

  /**
   * Adds ({@code true}) or removes one fault that hangs the process, which then fails its health
   * check and ignores signals.
   */
  public void hang(boolean now) {
    hangs += now ? 1 : -1;
    failHealthChecks(now);
  }

  /** Returns the command lines of the running processes, the main process first. */
  public List<String> commands() {
    return runs() ? processes.commands() : List.of();
  }

  /** Returns whether the main process has reached a program that the shell does not simulate. */
  public boolean runsServer() {
    return processes.runsServer();
  }

  /** Returns a warning if the container's command cannot be simulated. */
  public Optional<String> warning() {
    return StartChecks.lacksProgram(container.orElseThrow(), program().image())
        ? Optional.empty()
        : processes.warning();
  }

  /** Returns the files changed since the container was created. */
  public List<ChangedFile> changedFiles() {
    return processes.changedFiles();
  }

  /** Returns the size of the changed files. */
  public long writtenBytes() {
    return processes.writtenBytes();
  }

  /** Returns the container's log lines. */
  public List<LogEntry> logEntries() {
    return container
        .map(
            known ->
                Logs.of(
                    known,
                    processes.commandModel(),
                    program().startupLines(),
                    behaviour,
                    host.nowNanos(),
                    kind -> random.apply("logs " + kind)))
        .orElse(List.of());
  }

  /** Cancels the pending transition and health probes. */
  public void cancel() {
    setStarting(false);
    timer.cancel();
    probe.ifPresent(HealthProbe::end);
  }

  /** Returns the lines of {@link #logEntries}. */
  public List<LogLine> logs() {
    return logEntries().stream().map(LogEntry::line).toList();
  }
}
