package dev.swarmsim.server.live;

import dev.swarmsim.simulator.lessons.play.LessonPlay;
import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.report.compare.SwarmInput;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.steps.StepSequence;
import dev.swarmsim.simulator.runner.exercise.ExercisePlay;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * A world that advances with the real clock at an adjustable speed, with its log, recording, lesson
 * and twin. {@code WorldLoop} runs it, and {@code Pacer} decides which time is due.
 *
 * <p>Before {@link #start}, the creating thread owns the world and advances its time itself, for
 * example to replay a session.
 *
 * <p>After that, one thread alternates between due events and posted tasks. A task submitted on
 * that thread runs immediately, so all steps of a request happen at the virtual time of its arrival
 * and can be replayed. A world that cannot keep up falls behind and reports its lag; requests still
 * run between its events. In a browser, "the world's thread" means its turn on the only thread.
 *
 * <p>An internal error stops the world, and every later task fails with that error. A check
 * violation is only recorded, unless {@link #stopAtViolation} was called.
 */
public final class LiveWorld implements AutoCloseable {
  /** The start of a session in lockstep. It leaves a cluster the time to form. */
  public static final long LOCKSTEP_BEGINS_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** Maximum virtual time that {@link #skipToChange} advances. */
  private static final long MAX_QUIET_NANOS = TimeUnit.SECONDS.toNanos(60);

  private final WorldStage stage;
  private final WorldHost host;
  private final Pacer pacer;
  private final WorldLoop loop;
  private final ViolationLog violations = new ViolationLog();
  private final LiveLog log;
  private final Optional<DiagramRecorder> recorder;
  private Optional<LessonPlay> lesson = Optional.empty();
  private Optional<LiveTask> task = Optional.empty();
  private volatile Optional<LiveTwin> twin = Optional.empty();
  private long latestRequest;
  private Optional<StepSequence> playedSteps = Optional.empty();

  /**
   * Creates a world that is not started yet.
   *
   * @param speed virtual seconds per real second after the start, 0 to 10,000
   * @param drawn whether it has a {@link #recorder}, which a page, a typed command and the metrics
   *     need
   */
  public LiveWorld(WorldStage stage, double speed, boolean drawn, WorldHost host) {
    this.host = host;
    this.stage = stage;
    this.pacer = new Pacer(stage::nowNanos, speed);
    this.loop = new WorldLoop(stage, pacer, host);
    this.log = new LiveLog(stage.beganNanos());
    stage.watchedBy(log);

    this.recorder = drawn ? Optional.of(new DiagramRecorder(stage.beganNanos())) : Optional.empty();
    recorder.ifPresent(stage::watchedBy);

    stage.violations().listen(violations::add);
  }

  /** Makes a check violation stop the world. Call it before {@link #start}. */
  public void stopAtViolation() {
    stage.violations().throwing();
  }

  /**
   * Lets time pass for requests while the world is paused: each is completed before the next one
   * enters. The same requests then give the same world, however slow the machine is.
   */
  public void runInLockstep() {
    loop.runInLockstep();
  }

  /** Returns whether {@link #runInLockstep} was called. Any thread may ask. */
  public boolean isInLockstep() {
    return loop.isInLockstep();
  }

  /**
   * In lockstep, advances time after the current task until a condition holds. Call it on the
   * world's thread.
   */
  public void demand(BooleanSupplier satisfied, long maxNanos) {
    loop.demand(satisfied, maxNanos);
  }

  /**
   * Starts the world's thread.
   *
   * @param clock real clock in nanoseconds, usually {@code System::nanoTime}
   */
  public void start(LongSupplier clock) {
    pacer.follow(clock);
    loop.start();
  }

  /**
   * Catches up with the real time spent since the world's start time was chosen, then starts the
   * thread. The world's clock thus shows the real time.
   *
   * @param sinceRealNanos value of the real clock when the start time was chosen
   */
  public void start(LongSupplier clock, long sinceRealNanos) {
    if (!pacer.isPaused()) {
      loop.runEvents(stage.nowNanos() + Math.max(0, clock.getAsLong() - sinceRealNanos));
    }
    start(clock);
  }

  /** Returns what runs this world and its branches. */
  public WorldHost host() {
    return host;
  }

  /** Returns virtual seconds per real second; 0 while paused. */
  public double speed() {
    return pacer.speed();
  }

  /** Returns the current virtual time in nanoseconds. */
  public long nowNanos() {
    return stage.nowNanos();
  }

  /** Returns how far the world lags behind the requested speed, in virtual nanoseconds. */
  public long behindNanos() {
    return Math.max(0, pacer.dueNanos() - stage.nowNanos());
  }

  /** Returns the recent log lines. Read them on the world's thread. */
  public LiveLog log() {
    return log;
  }

  /** Lets a swarm of this scenario have a twin. Call it before its first input. */
  public void allowTwin(ScenarioSpec scenario) {
    if (recorder.isPresent() && orchestrator().has(Capability.TWIN)) {
      twin = Optional.of(new LiveTwin(this, SwarmInput.attach(scenario, stage, recorder())));
    }
  }

  /** Returns Kubernetes under this swarm's input; empty for another world. */
  public Optional<LiveTwin> twin() {
    return twin;
  }

  /** Returns the recording that the page draws. Use it on the world's thread. */
  public DiagramRecorder recorder() {
    return recorder.orElseThrow();
  }

  /** Brings the recording up to date, if there is one. Call it on the world's thread. */
  public void redraw() {
    recorder.ifPresent(DiagramRecorder::poll);
  }

  /** Returns what runs on its machines. */
  public OrchestratorProfile orchestrator() {
    return stage.orchestrator();
  }

  /** Returns the value of the real clock in nanoseconds. */
  public long realNanos() {
    return pacer.realNanos();
  }

  /** Returns the lesson that is played on this world. Use it on the world's thread. */
  public Optional<LessonPlay> lesson() {
    return lesson;
  }

  /** Notes the number that the journal has given to the request that runs now. */
  public void requestEntered(long number) {
    latestRequest = number;
  }

  /** Returns the journal's number of the latest request. Call it on the world's thread. */
  public long latestRequest() {
    return latestRequest;
  }

  /**
   * Schedules the steps of its scenario. An exercise runs to its start, and the recording and the
   * log begin there, so that they do not give its cause away. Call it before {@link #start}.
   */
  public void playScenario() {
    recorder.ifPresent(DiagramRecorder::keepScripts);
    task = Optional.of(new LiveTask(stage));
    if (exercise().isPresent()) {
      recorder.ifPresent(DiagramRecorder::forgetPast);
      log.clear();
    }
  }

  /** Returns the task of the scenario that it plays. Use that on the world's thread. */
  public Optional<LiveTask> task() {
    return task;
  }

  /** Returns the exercise that it plays. Use that on the world's thread. */
  public Optional<ExercisePlay> exercise() {
    return task.flatMap(LiveTask::exercise);
  }

  /** Sets the lesson that is played on this world. */
  public void attach(LessonPlay play) {
    lesson = Optional.of(play);
    play.drawnBy(recorder());
    play.stages().swarm().ifPresent(swarm -> swarm.violations().listen(violations::add));
  }

  /**
   * Returns the runner of the scenario's steps that are started one by one. Use it on the world's
   * thread.
   */
  public StepSequence playedSteps() {
    playedSteps =
        playedSteps.or(() -> Optional.of(new StepSequence(stage.commands().stepContext())));
    return playedSteps.orElseThrow();
  }

  /** Returns the check violations so far. */
  public ViolationLog violations() {
    return violations;
  }

  /**
   * Sets the speed; 0 pauses the world.
   *
   * @throws IllegalArgumentException if the speed is outside 0 to 10,000
   */
  public CompletableFuture<Void> speed(double speed) {
    return enter(_ -> {
      pacer.change(speed);
      return null;
    });
  }

  /** Pauses virtual time. */
  public CompletableFuture<Void> pause() {
    return speed(0);
  }

  /** Resumes at the speed before the pause. */
  public CompletableFuture<Void> resume() {
    return pacer.isPaused()
        ? speed(pacer.speedBeforePause())
        : CompletableFuture.completedFuture(null);
  }

  /** Advances virtual time immediately, even while paused. */
  public CompletableFuture<Void> skip(long nanos) {
    return enter(world -> {
      loop.jumpTo(world.nowNanos() + nanos);
      return null;
    });
  }

  /**
   * Advances virtual time immediately to the next event.
   *
   * @return the new virtual time in nanoseconds
   */
  public CompletableFuture<Long> skipToNext() {
    return enter(world -> {
      if (world.nextNanos() != Long.MAX_VALUE) {
        loop.jumpTo(world.nextNanos());
      }
      return world.nowNanos();
    });
  }

  /**
   * Advances virtual time immediately to the next log line, such as a vote or a started task.
   *
   * @return false if there was none within 60 virtual seconds
   */
  public CompletableFuture<Boolean> skipToChange() {
    return enter(world -> {
      long lines = recorder().lines();
      long limit = world.nowNanos() + MAX_QUIET_NANOS;
      while (recorder().lines() == lines && world.nowNanos() < limit && loop.isRunning()) {
        loop.runEvents(Math.min(limit, world.nextNanos()));
      }
      loop.jumpTo(world.nowNanos());
      return recorder().lines() > lines;
    });
  }

  /**
   * Completes when a condition holds or a real time has passed.
   *
   * @param condition tested on the world's thread whenever the world may have changed
   */
  public CompletableFuture<Void> await(BooleanSupplier condition, long timeoutMillis) {
    return loop.await(condition, timeoutMillis);
  }

  /** Adds a callback that runs when the world is closed. */
  public void onClose(Runnable callback) {
    loop.onClose(callback);
  }

  /**
   * Runs a task on the world's thread.
   *
   * @return the task's result; fails with its exception, or with the error that stopped the world
   */
  public <T> CompletableFuture<T> enter(Function<WorldStage, T> task) {
    return enterAsync(any -> CompletableFuture.completedFuture(task.apply(any)));
  }

  /** Runs a task that takes virtual time. The result completes on the world's thread. */
  public <T> CompletableFuture<T> enterAsync(Function<WorldStage, CompletableFuture<T>> task) {
    return loop.submit(task);
  }

  /**
   * Sets a callback that runs on the world's thread whenever the world may have changed. An
   * exception in it stops the world.
   */
  public void watch(Consumer<WorldStage> callback) {
    loop.watch(callback);
  }

  /** Returns the error that stopped the world, or null. */
  public Throwable failure() {
    return loop.failure();
  }

  /** Stops the world and drops pending tasks. */
  @Override
  public void close() {
    loop.close();
  }
}
