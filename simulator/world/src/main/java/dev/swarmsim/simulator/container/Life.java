package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.agent.ContainerEvent;
import dev.swarmsim.scheduler.model.HealthCheck;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.engine.ChangedFile;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerPlan;
import dev.swarmsim.simulator.engine.ExecPlan;
import dev.swarmsim.simulator.engine.ExecReader;
import dev.swarmsim.simulator.engine.HealthLog;
import dev.swarmsim.simulator.engine.LogLine;
import dev.swarmsim.simulator.scenario.Behaviour;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Lifecycle of one container, from create to remove.
 *
 * <p>{@link Startup} pulls the image, then creates and starts the container. {@link Ending} decides
 * when it exits or runs out of memory, {@link Leaving} how it reacts to a stop, and {@link
 * HealthProbe} whether it is healthy.
 */
public final class Life {
  /** Exit code after SIGKILL (128 + 9): out of memory, stop grace period expired, or killed. */
  public static final int KILLED = 137;

  private static final String UNHEALTHY = "dockerexec: unhealthy container";

  private final Ground ground;
  private final Task task;
  private final Behaviour behaviour;
  private final Function<String, RandomGenerator> dice;

  /** The pending transition: create, start or exit. */
  private final Alarm alarm;

  private final Startup startup;
  private final Countdown countdown;
  private final Processes processes;
  private final List<CompletableFuture<Integer>> awaitEnd = new ArrayList<>();
  private Optional<Container> container = Optional.empty();
  private Optional<HealthProbe> probe = Optional.empty();

  /** Numbers of active faults that fail the health check and that hang the process. */
  private int illnesses;

  private int hangs;

  /** Whether a stop or kill is in progress, which overrides the command's planned exit. */
  private boolean leaving;

  /**
   * Creates the lifecycle of a task's container. The container exists after {@link #prepare}.
   *
   * @param diceNames names that distinguish its random streams from those of other containers
   */
  public Life(Ground ground, Task task, Behaviour behaviour, String... diceNames) {
    this(ground, task, Optional.empty(), behaviour, diceNames);
  }

  /** Creates the lifecycle of a standalone container ({@code docker run}). */
  public Life(Ground ground, ContainerPlan own, Behaviour behaviour, String... diceNames) {
    this(ground, own.task(), Optional.of(own), behaviour, diceNames);
  }

  private Life(
      Ground ground,
      Task task,
      Optional<ContainerPlan> own,
      Behaviour behaviour,
      String... diceNames) {
    this.ground = ground;
    this.task = own.isPresent() ? task : Templates.filled(task, ground.plan().name());
    this.behaviour = behaviour;
    this.dice = purpose -> ground.dice(purpose, diceNames);
    this.alarm = new Alarm(ground);
    this.startup = new Startup(ground, alarm, this.task, own, behaviour, dice);
    this.countdown = new Countdown(ground, alarm, end -> exited(end.code(), "", end.outOfMemory()));
    this.processes =
        new Processes(ground, this::container, this::disturbed, () -> stopByHand(Long.MAX_VALUE));
  }

  /** Returns the container; empty until it is created. */
  public Optional<Container> container() {
    return container;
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
      alarm.after(0, () -> ground.tell(new ContainerEvent.Prepared(task.getId())));
      return;
    }
    startup.create(command, this::made);
  }

  private void made(Container now) {
    container = Optional.of(now);
    processes.put(ground.payloads(task));
    ground.tell(new ContainerEvent.Prepared(task.getId()));
  }

  /** Starts the prepared container. */
  public void start() {
    if (runs()) {
      // A restarted agent repeats the request. If the container is stopping, the exit event
      // follows.
      if (!leaving) {
        alarm.after(0, this::tellStarted);
      }
      return;
    }
    startup.start(this::started);
  }

  private void started() {
    Optional<HealthCheck> check = Healths.checkOf(task.getSpec().getContainer(), behaviour);
    var health = check.isPresent() ? Container.Health.STARTING : Container.Health.NONE;
    container = container.map(known -> known.running(ground.nowNanos(), health));
    leaving = false;
    processes.begin();
    countdown.begin(ending());
    probe =
        check.map(
            known ->
                new HealthProbe(
                    known, Healths.modelOf(behaviour), ground, dice.apply("health"), new Watch()));
    probe.ifPresent(HealthProbe::begin);
    ground.running(task);
    tellStarted();
  }

  private Optional<Ending> ending() {
    long start = container.orElseThrow().startedAtNanos();
    return Ending.of(
        behaviour, task.getSpec(), processes.meaning(), start, ground.plan(), dice.apply("exit"));
  }

  /**
   * Recomputes the exit time, because the command may have been waiting for a file or for input.
   */
  private void disturbed() {
    if (!leaving && processes.goOn()) {
      countdown.correct(ending(), processes.ageNanos());
    }
  }

  /** Runs a command in the container ({@code docker exec}), which must be running. */
  public ExecProcess enter(ExecPlan plan, ExecReader reader) {
    return processes.enter(plan, reader);
  }

  /** Attaches a client to the main process's future output and returns its standard input. */
  public LineTaker attach(ExecReader reader) {
    return processes.attach(reader);
  }

  /** Reports the start to the agent, unless the health check has yet to pass. */
  private void tellStarted() {
    if (container.map(Container::health).orElseThrow() != Container.Health.STARTING) {
      Container now = container.orElseThrow();
      ground.tell(new ContainerEvent.Started(task.getId(), now.id(), now.hostPorts()));
    }
  }

  private final class Watch implements HealthProbe.Listener {
    @Override
    public HealthLog.Result finds(HealthCheck check) {
      return behaviour.health().isPresent() ? Healths.WELL : Healths.run(check, processes.files());
    }

    @Override
    public void looked(HealthLog.Entry entry, long failures) {
      container = container.map(known -> known.with(known.healthLog().with(entry, failures)));
    }

    @Override
    public void healthy() {
      container = container.map(known -> known.with(Container.Health.HEALTHY));
      tellStarted();
    }

    /** Stops a task's container. An unhealthy process ignores SIGTERM, so it is killed. */
    @Override
    public void unhealthy() {
      container = container.map(known -> known.with(Container.Health.UNHEALTHY));
      if (container.orElseThrow().isOwn()) {
        // A standalone container is not replaced: it keeps running and may recover.
        return;
      }
      probe.ifPresent(HealthProbe::end);
      leaving = true;
      long grace = Defaults.stopGracePeriodNanos(task.getSpec().getContainer());
      alarm.after(grace, () -> exited(KILLED, UNHEALTHY, false));
    }
  }

  private void exited(int code, String reason, boolean outOfMemory) {
    ended(new ContainerEvent.Exited(task.getId(), code, reason), code, outOfMemory);
  }

  /** Records the exit and notifies the agent before any client that waits for it. */
  private void ended(ContainerEvent event, int code, boolean outOfMemory) {
    close(code, outOfMemory);
    ground.tell(event);
    wake(code);
  }

  /** Stops the container for the agent: SIGTERM, then SIGKILL after the grace period. */
  public void stop(long graceNanos) {
    if (!runs()) {
      int code = container.map(Container::exitCode).orElse(0);
      alarm.after(0, () -> ground.tell(new ContainerEvent.Stopped(task.getId(), code)));
      return;
    }
    leave(graceNanos, code -> ended(new ContainerEvent.Stopped(task.getId(), code), code, false));
  }

  /**
   * Stops the container for a user: SIGTERM, then SIGKILL after the grace period. The agent sees an
   * unrequested exit.
   *
   * @param graceNanos the grace period; {@code Long.MAX_VALUE} to send only SIGTERM
   */
  public void stopByHand(long graceNanos) {
    if (runs()) {
      leave(graceNanos, code -> exited(code, "", false));
    }
  }

  private void leave(long graceNanos, IntConsumer ended) {
    Container now = container.orElseThrow();
    var manner =
        Leaving.of(
            now,
            hangs > 0,
            behaviour.stop(),
            processes.ageNanos(),
            processes.meaning(),
            () -> ground.slowed(behaviour.stop().takes().draw(dice.apply("stop"))));
    if (manner.needsNanos() == Leaving.NEVER && graceNanos == Long.MAX_VALUE) {
      return;
    }
    processes.askToStop();
    boolean killed = manner.needsNanos() > graceNanos;
    probe.ifPresent(HealthProbe::end);
    leaving = true;
    alarm.after(
        killed
            ? graceNanos + ground.slowed(behaviour.stop().killing().draw(dice.apply("kill")))
            : manner.needsNanos(),
        () -> ended.accept(killed ? KILLED : manner.code()));
  }

  /** Pauses or unpauses the container. Its planned exit is postponed by the length of the pause. */
  public void pause(boolean still) {
    hang(still);
    if (still) {
      countdown.standStill();
      container = container.map(known -> known.with(Container.State.PAUSED));
    } else {
      container = container.map(known -> known.with(Container.State.RUNNING));
      countdown.goOn();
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
  }

  /** Kills the container with the given exit code. The agent sees an unrequested exit. */
  public void die(int code) {
    if (runs()) {
      exited(code, "", false);
    }
  }

  /** Ends the container without notifying the agent, and cancels its timers. */
  public void end(int code, boolean outOfMemory) {
    boolean ran = runs();
    close(code, outOfMemory);
    if (ran) {
      wake(code);
    }
  }

  private void close(int code, boolean outOfMemory) {
    cancel();
    if (runs()) {
      processes.end(code);
      container = container.map(known -> known.ended(ground.nowNanos(), code, outOfMemory));
    }
  }

  private void wake(int code) {
    List<CompletableFuture<Integer>> waiting = List.copyOf(awaitEnd);
    awaitEnd.clear();
    waiting.forEach(waits -> waits.complete(code));
  }

  /** Adds ({@code true}) or removes one fault that makes every health probe fail. */
  public void sick(boolean now) {
    illnesses += now ? 1 : -1;
    probe.ifPresent(known -> known.sick(illnesses > 0));
  }

  /**
   * Adds ({@code true}) or removes one fault that hangs the process, which then fails its health
   * check and ignores signals.
   */
  public void hang(boolean now) {
    hangs += now ? 1 : -1;
    sick(now);
  }

  /** Returns the command lines of the running processes, the main process first. */
  public List<String> commands() {
    return runs() ? processes.commands() : List.of();
  }

  /** Returns the files changed since the container was created. */
  public List<ChangedFile> changedFiles() {
    return processes.changedFiles();
  }

  /** Returns the container's log lines. */
  public List<LogLine> logs() {
    return container
        .map(
            known ->
                Logs.of(
                    known,
                    processes.meaning(),
                    behaviour,
                    ground.nowNanos(),
                    kind -> dice.apply("logs " + kind)))
        .orElse(List.of());
  }

  /** Cancels the pending transition and health probes. */
  public void cancel() {
    alarm.cancel();
    probe.ifPresent(HealthProbe::end);
  }
}
