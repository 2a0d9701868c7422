package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.agent.ContainerEvent;
import dev.swarmsim.scheduler.model.HealthCheck;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.container.settings.StartChecks;
import dev.swarmsim.simulator.container.shell.ProgramRule;
import dev.swarmsim.simulator.container.shell.Shell;
import dev.swarmsim.simulator.engine.ChangedFile;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerPlan;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.ExecPlan;
import dev.swarmsim.simulator.engine.ExecReader;
import dev.swarmsim.simulator.engine.LogEntry;
import dev.swarmsim.simulator.engine.LogLine;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.Distribution;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Lifecycle of one container, from create to remove.
 *
 * <p>{@link ContainerStartup} pulls the image, then creates and starts the container. {@link
 * Processes} runs its commands, {@link ContainerHealth} its health check, and {@link ContainerExit}
 * ends it.
 */
public final class ContainerLifecycle {
  /** Exit code after SIGKILL (128 + 9): out of memory, stop grace period expired, or killed. */
  public static final int KILLED = 137;

  private final ContainerHost host;
  private final Task task;
  private final Behaviour behaviour;

  /** Whether the image is built only for other processors. */
  private final boolean foreign;

  private final Function<String, RandomGenerator> random;

  /** The pending transition: create, start or exit. */
  private final OneShotTimer timer;

  private final ContainerStartup startup;
  private final ContainerStatus status;
  private final Processes processes;
  private final ContainerHealth health;
  private final ContainerExit exit;
  private Optional<EngineException> startError = Optional.empty();
  private Optional<ScriptedProbes> scripted = Optional.empty();
  private Optional<String> stopCause = Optional.empty();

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
      Behaviour given,
      String... streamNames) {
    this.host = host;
    this.status = new ContainerStatus(host.changes());
    this.task = standalone.isPresent() ? task : Templates.filled(task, host.plan());
    this.foreign =
        !host.plan()
            .host()
            .platform()
            .runsOneOf(host.platformsOf(task.getSpec().getContainer().getImage()));
    this.behaviour =
        foreign
            ? withoutProcess(given)
            : ProgramRules.withLabelledExit(given, task.getSpec().getContainer());
    this.random = purpose -> host.randomStream(purpose, streamNames);
    this.timer = new OneShotTimer(host);
    this.startup =
        new ContainerStartup(host, timer, task, this.task, standalone, behaviour, random);

    this.processes =
        new Processes(
            host,
            behaviour,
            this::container,
            this::rescheduleExit,
            () -> stopByUser(Long.MAX_VALUE));
    this.health = new ContainerHealth(host, behaviour, status, processes, this::healthChecked);
    this.exit =
        new ContainerExit(host, this.task, behaviour, random, timer, status, processes, health);
  }

  private static Behaviour withoutProcess(Behaviour given) {
    return new Behaviour(
        given.image(),
        given.creation(),
        given.start(),
        given.starting(),
        given.stop(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        List.of());
  }

  /** Returns whether the image is built only for other processors than the machine's. */
  public boolean isForeign() {
    return foreign;
  }

  /** Returns the memory that the container uses now. */
  public long memoryBytes() {
    return exit.memoryBytes();
  }

  /** Returns whether the container's memory rises with time. */
  public boolean memoryGrows() {
    return exit.memoryGrows();
  }

  /** Returns why the kernel killed the container, if that was for the memory of others too. */
  public Optional<SharedMemory.Kill> memoryKill() {
    return exit.memoryKill();
  }

  /** Notes why its orchestrator stops it, such as "failed liveness probe". */
  public void noteStop(String cause) {
    stopCause = Optional.of(cause);
  }

  public Optional<String> stopCause() {
    return stopCause;
  }

  /**
   * Returns whether its behaviour ends it within a time.
   *
   * @param byCommand whether the end of its command counts too
   */
  public boolean willExit(long withinNanos, boolean byCommand) {
    boolean scriptedEnd = !behaviour.exits().isEmpty() || behaviour.memory().isPresent();
    if (!runs() || !(scriptedEnd || byCommand)) {
      return false;
    }
    // The end of a script is known only when it comes. Its longest sleep may be its last line.
    long sleepNanos = byCommand ? processes.sleepsForNanos() : 0;
    boolean sleeps = sleepNanos > 0 && sleepNanos <= withinNanos;
    return sleeps || exit.isDueBy(processes.ageNanos() + withinNanos);
  }

  /** Returns whether its behaviour makes its probes fail within a time, or has begun to. */
  public boolean willTurnUnhealthy(long withinNanos) {
    Optional<Distribution> after = behaviour.health().flatMap(Behaviour.Health::unhealthyAfter);
    return runs()
        && after.isPresent()
        && after.get().minNanos() <= processes.ageNanos() + withinNanos;
  }

  /** Returns whether it has been told to stop. */
  public boolean isStopping() {
    return exit.isStopping();
  }

  /** Returns for how long it has run. */
  public long ageNanos() {
    return processes.ageNanos();
  }

  /** Returns for how long it has run beyond the start that its behaviour needs; may be negative. */
  public long nanosSinceWarm() {
    return processes.ageNanos()
        - behaviour.health().map(model -> model.healthyAfter().minNanos()).orElse(0L);
  }

  /** Returns the container; empty until it is created. */
  public Optional<Container> container() {
    return status.container();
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
    return status.runs();
  }

  /**
   * Pulls the image and creates the container. An existing container is reported as prepared
   * immediately.
   *
   * @param command the command as {@code docker ps} shows it
   */
  public void prepare(String command) {
    if (container().isPresent()) {
      // The agent repeats the request after a daemon restart.
      status.setStarting(false);
      timer.after(0, () -> host.notifyAgent(new ContainerEvent.Prepared(task.getId())));
      return;
    }
    startup.create(command, this::created);
  }

  private void created(Container now, Image image) {
    status.created(now);
    processes.created(new ImageProgram(image, now), host.payloads(task));
    host.notifyAgent(new ContainerEvent.Prepared(task.getId()));
  }

  /** Returns whether the container is starting or running, and so holds its addresses and ports. */
  public boolean isActive() {
    return status.isActive();
  }

  /** Starts the prepared container. */
  public void start() {
    if (runs()) {
      // A restarted agent repeats the request. If the container is stopping, the exit event
      // follows.
      if (!exit.isStopping()) {
        timer.after(0, this::reportStarted);
      }
      return;
    }
    status.setStarting(true);
    startup.start(
        () -> {
          StartChecks.run(
              status.get(),
              !behaviour.exits().isEmpty(),
              program().image(),
              () -> files().all(),
              host.plan(),
              host::volume);
          host.connectServers(status.get());
        },
        this::started,
        this::startFailed);
  }

  /** Records why the container did not start. */
  public void startFailed(EngineException error) {
    startError = Optional.of(error);
    edit(known -> known.notStarted(StartChecks.exitCode(error), error.getMessage()));
    status.setStarting(false);
    processes.detach(StartChecks.exitCode(error));
  }

  /** Returns the error of the latest start that failed. */
  public Optional<EngineException> startError() {
    return startError;
  }

  private void started() {
    Optional<HealthCheck> check = health.runnableCheck();
    var initial = check.isPresent() ? Container.Health.STARTING : Container.Health.NONE;
    edit(known -> known.running(host.nowNanos(), initial));
    status.setStarting(false);
    exit.reset();
    if (!program().image().files().isEmpty()) {
      files().populateVolumes();
    }
    processes.begin(foreign);
    exit.begin();
    health.begin(check, random);
    host.publish(status.get(), "start");
    host.running(task);
    reportStarted();
  }

  /**
   * Takes over the container of an imported task, without delays, checks or events.
   *
   * @param startedNanos since when it has been running and healthy; empty if it is only created
   */
  public void adopt(String command, OptionalLong startedNanos) {
    status.created(startup.existing(command));
    processes.created(new ImageProgram(startup.publicImage(), status.get()), host.payloads(task));
    if (startedNanos.isPresent()) {
      Optional<HealthCheck> check = health.runnableCheck();
      var initial = check.isPresent() ? Container.Health.HEALTHY : Container.Health.NONE;
      edit(known -> known.running(startedNanos.getAsLong(), initial));
      processes.begin(false);
      exit.adopt();
      health.begin(check, random);
    }
  }

  /**
   * Returns what the health check needs and the simulation lacks, such as "the program pg_isready",
   * if a probe has passed only by assumption.
   */
  public Optional<String> healthAssumption() {
    return health.assumption();
  }

  /** Recomputes the exit time after a change of the memory limit, of a file, or of the input. */
  public void rescheduleExit() {
    exit.reschedule();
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
    return processes.exec(plan, directory, reader, ProgramRule.Role.USER);
  }

  /** Opens the container for a shell of the terminal. */
  public EnteredContainer enter(ExecPlan plan, String directory) {
    return new EnteredContainer(processes, host, plan, directory);
  }

  /** Runs the command of a kubelet's probe or hook. */
  public ExecProcess probe(ExecPlan plan, ExecReader reader) {
    return processes.exec(plan, "", reader, ProgramRule.Role.PROBE);
  }

  /** Returns the result of a kubelet's probe now, if the scenario gives it. */
  public Optional<ScriptedProbes.Result> scriptedProbe() {
    if (scripted.isEmpty()) {
      scripted = behaviour.health().map(model -> new ScriptedProbes(model, random.apply("health")));
    }
    return scripted.map(probes -> probes.probe(processes.ageNanos()));
  }

  /**
   * Returns for how long a {@link #scriptedProbe} that has passed keeps passing; empty if there was
   * none.
   */
  public Optional<Long> scriptedProbesPassForNanos(long timeoutNanos) {
    return scripted.map(probes -> probes.passesUntilNanos(timeoutNanos) - processes.ageNanos());
  }

  /** Returns for how long the main process changes nothing without an event. */
  public long idleForNanos() {
    return processes.wakesNanos() - processes.ageNanos();
  }

  /**
   * Returns what the container's command needs and the simulation lacks, such as "the program
   * perl".
   */
  public Optional<String> assumption() {
    return processes.assumption();
  }

  /** Returns whether that is assumed to keep running, and not to succeed. */
  public boolean assumesServer() {
    return processes.assumesServer();
  }

  /** Returns {@link #assumption} and its outcome as a sentence. */
  public Optional<String> describeAssumption() {
    String outcome = assumesServer() ? "keeps running" : "succeeds after 1s";
    return assumption()
        .map(unknown ->
            "swarmsim cannot run %s, and assumes that it %s".formatted(unknown, outcome));
  }

  /** Returns what its command has needed and the simulation lacks. */
  public Optional<Gap> gap() {
    return processes.gap();
  }

  /** Returns why its real log may have more. */
  public Optional<Gap> gapOfLog() {
    return container().flatMap(_ -> processes.undone().ofLog());
  }

  /** Records a detached exec that is not simulated. */
  public void skipped(Gap gap) {
    processes.undone().detachedStopped(gap);
  }

  /** Returns false if the container is known to lack a program. */
  public boolean mayHaveProgram(String name) {
    return !Shell.isBuiltin(name) && !ProgramRules.execLacksProgram(name, processes);
  }

  /** Attaches a client to the main process's future output and returns its standard input. */
  public ProcessStdin attach(ExecReader reader) {
    return processes.attach(reader);
  }

  /** Reports the start to the agent, unless the health check has yet to pass. */
  private void reportStarted() {
    if (!health.isPending()) {
      Container now = status.get();
      host.notifyAgent(new ContainerEvent.Started(task.getId(), now.id(), now.hostPorts()));
    }
  }

  /**
   * A standalone container is not replaced when it is unhealthy: it keeps running and may recover.
   */
  private void healthChecked(Container.Health verdict) {
    if (verdict == Container.Health.HEALTHY) {
      reportStarted();
    } else if (!status.get().isOwn()) {
      noteStop("failed health check");
      exit.stopUnhealthy();
    }
  }

  /** Stops the container for the agent: SIGTERM, then SIGKILL after the grace period. */
  public void stop(long graceNanos) {
    exit.stop(graceNanos);
  }

  /**
   * Stops the container for a user: SIGTERM, then SIGKILL after the grace period. The agent sees an
   * unrequested exit.
   *
   * @param graceNanos the grace period; {@code Long.MAX_VALUE} to send only SIGTERM
   */
  public void stopByUser(long graceNanos) {
    exit.stopByUser(graceNanos);
  }

  /** Pauses or unpauses the container. Its planned exit is postponed by the length of the pause. */
  public void pause(boolean paused) {
    hang(paused);
    if (paused) {
      exit.pause();
      edit(known -> known.with(Container.State.PAUSED));
    } else {
      edit(known -> known.with(Container.State.RUNNING));
      exit.resume();
      processes.resume();
    }
  }

  /** Returns a future for the exit code of the next exit, whatever its cause. */
  public CompletableFuture<Integer> nextEnd() {
    return exit.nextEnd();
  }

  /** Updates container attributes other than its lifecycle state. */
  public void edit(UnaryOperator<Container> change) {
    status.edit(change);
  }

  /**
   * Sets the callback that follows every edit of the container and every change of {@link
   * #isActive}.
   */
  public void onChange(Runnable callback) {
    status.onChange(callback);
  }

  /** Kills the container with the given exit code. The agent sees an unrequested exit. */
  public void kill(int code) {
    exit.kill(code);
  }

  /** Ends the container without notifying the agent, and cancels its timers. */
  public void end(int code, boolean outOfMemory) {
    exit.end(code, outOfMemory);
  }

  /** Adds ({@code true}) or removes one fault that makes every health probe fail. */
  public void failHealthChecks(boolean now) {
    health.fail(now);
  }

  /** Returns whether it counts as healthy, although a fault makes its health probes fail. */
  public boolean isTurningUnhealthy() {
    return runs() && health.isFaulty() && status.get().health() == Container.Health.HEALTHY;
  }

  /**
   * Adds ({@code true}) or removes one fault that hangs the process, which then fails its health
   * check and ignores signals.
   */
  public void hang(boolean now) {
    exit.hang(now);
    host.changes().report(WorldPart.CONTAINERS);
    failHealthChecks(now);
  }

  /** Returns whether the process hangs or is paused, and so responds to no request. */
  public boolean hangs() {
    return exit.hangs();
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
    return StartChecks.lacksProgram(status.get(), program().image())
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
    return container()
        .filter(known -> known.state() != Container.State.CREATED)
        .map(known ->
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
    exit.cancel();
    host.changes().report(WorldPart.CONTAINERS);
  }

  /** Returns the lines of {@link #logEntries}. */
  public List<LogLine> logs() {
    return logEntries().stream().map(LogEntry::line).toList();
  }
}
