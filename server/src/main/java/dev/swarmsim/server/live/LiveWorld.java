package dev.swarmsim.server.live;

import dev.swarmsim.simulator.compare.SwarmInput;
import dev.swarmsim.simulator.lesson.play.LessonPlay;
import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.run.ClusterStage;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Event loop that advances a world with the real clock, at an adjustable speed.
 *
 * <p>Before {@link #start}, the creating thread owns the world and advances its time itself, for
 * example to replay a session.
 *
 * <p>After that, one thread alternates between due events and posted tasks. A task submitted on
 * that thread runs immediately, so all steps of a request happen at the virtual time of its arrival
 * and can be replayed. A world that cannot keep up falls behind and reports its lag; requests still
 * run between its events.
 *
 * <p>An internal error stops the world, and every later task fails with that error. A check
 * violation is only recorded, unless {@link #stopAtViolation} was called.
 */
public final class LiveWorld implements AutoCloseable {
  /** The start of a session in lockstep. It leaves a cluster the time to form. */
  public static final long LOCKSTEP_BEGINS_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** Maximum virtual time to advance before posted tasks run. */
  private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** Maximum sleep, so that the thread ends soon after {@link #close}. */
  private static final long MAX_SLEEP_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Maximum virtual time that {@link #skipToChange} advances. */
  private static final long MAX_QUIET_NANOS = TimeUnit.SECONDS.toNanos(60);

  private record Waiter(BooleanSupplier condition, CompletableFuture<Void> met) {}

  /** Work of a client for which time passes in lockstep, up to a virtual time. */
  private record Demand(BooleanSupplier satisfied, long untilNanos) {}

  private final ClusterStage stage;
  private final LinkedBlockingQueue<Runnable> posted = new LinkedBlockingQueue<>();
  private final ViolationLog violations = new ViolationLog();
  private final LiveLog log;
  private final DiagramRecorder recorder;

  private final List<Waiter> waiters = new ArrayList<>();
  private final Deque<Demand> demands = new ArrayDeque<>();
  private final CompletableFuture<Void> closing = new CompletableFuture<>();
  private volatile Thread owner = Thread.currentThread();
  private volatile LongSupplier realClock = () -> 0;
  private volatile Pace pace;
  private volatile double speedBeforePause;
  private Optional<LessonPlay> lesson = Optional.empty();
  private volatile Optional<LiveTwin> twin = Optional.empty();
  private long latestRequest;
  private volatile boolean lockstep;
  private volatile boolean closed;
  private volatile Throwable failure;
  private volatile Consumer<ClusterStage> watcher = stage -> {};

  /**
   * Creates a world that is not started yet.
   *
   * @param speed virtual seconds per real second after the start, 0 to 10,000
   */
  public LiveWorld(ClusterStage stage, double speed) {
    this.stage = stage;
    this.pace = new Pace(speed, 0, stage.nowNanos());
    this.speedBeforePause = speed > 0 ? speed : 1;
    this.log = new LiveLog(stage.beganNanos());
    stage.watchedBy(log);

    this.recorder = new DiagramRecorder(stage.beganNanos());
    stage.watchedBy(recorder);

    stage.breaches().listen(violations::add);
  }

  /** Makes a check violation stop the world. Call it before {@link #start}. */
  public void stopAtViolation() {
    stage.breaches().throwing();
  }

  /**
   * Lets time pass for requests while the world is paused: each is completed before the next one
   * enters. The same requests then give the same world, however slow the machine is.
   */
  public void runInLockstep() {
    lockstep = true;
  }

  /**
   * In lockstep, advances time after the current task until a condition holds. Call it on the
   * world's thread.
   */
  public void demand(BooleanSupplier satisfied, long maxNanos) {
    if (lockstep && pace.speed() == 0) {
      demands.add(new Demand(satisfied, stage.nowNanos() + maxNanos));
    }
  }

  private void runTask(Runnable task) {
    task.run();
    while (!demands.isEmpty()) {
      Demand demand = demands.remove();
      while (!demand.satisfied().getAsBoolean()
          && stage.nextNanos() <= demand.untilNanos()
          && failure == null
          && !closed) {
        runEvents(stage.nextNanos());
      }
      pace = pace.from(stage.nowNanos(), realClock.getAsLong());
    }
  }

  /**
   * Starts the world's thread.
   *
   * @param clock real clock in nanoseconds, usually {@code System::nanoTime}
   */
  public void start(LongSupplier clock) {
    realClock = clock;
    pace = pace.from(stage.nowNanos(), clock.getAsLong());
    var thread = new Thread(this::eventLoop, "swarmsim-world");
    thread.setDaemon(true);
    owner = thread;
    thread.start();
  }

  /**
   * Catches up with the real time spent since the world's start time was chosen, then starts the
   * thread. The world's clock thus shows the real time.
   *
   * @param sinceRealNanos value of the real clock when the start time was chosen
   */
  public void start(LongSupplier clock, long sinceRealNanos) {
    if (pace.speed() > 0) {
      runEvents(stage.nowNanos() + Math.max(0, clock.getAsLong() - sinceRealNanos));
    }
    start(clock);
  }

  /** Returns virtual seconds per real second; 0 while paused. */
  public double speed() {
    return pace.speed();
  }

  /** Returns the current virtual time in nanoseconds. */
  public long nowNanos() {
    return stage.nowNanos();
  }

  /** Returns how far the world lags behind the requested speed, in virtual nanoseconds. */
  public long behindNanos() {
    return Math.max(0, pace.virtualAt(realClock.getAsLong()) - stage.nowNanos());
  }

  /** Returns the recent log lines. Read them on the world's thread. */
  public LiveLog log() {
    return log;
  }

  /** Lets a swarm of this scenario have a twin. Call it before its first input. */
  public void allowTwin(ScenarioSpec scenario) {
    if (stage instanceof WorldStage swarm) {
      twin = Optional.of(new LiveTwin(this, SwarmInput.attach(scenario, swarm, recorder)));
    }
  }

  /** Returns Kubernetes under this swarm's input; empty for another world. */
  public Optional<LiveTwin> twin() {
    return twin;
  }

  /** Returns the recording that the page draws. Use it on the world's thread. */
  public DiagramRecorder recorder() {
    return recorder;
  }

  /** Returns whether this world is a swarm. */
  public boolean isSwarm() {
    return stage instanceof WorldStage;
  }

  private static IllegalArgumentException needsSwarm() {
    return new IllegalArgumentException("this needs a swarm, and the session serves Kubernetes");
  }

  /** Returns the value of the real clock in nanoseconds. */
  public long realNanos() {
    return realClock.getAsLong();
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

  /** Sets the lesson that is played on this world. */
  public void attach(LessonPlay play) {
    lesson = Optional.of(play);
    play.drawnBy(recorder);
    play.stages().swarm().ifPresent(swarm -> swarm.breaches().listen(violations::add));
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
    return enter(
        world -> {
          double before = pace.speed();
          long real = realClock.getAsLong();
          Pace other = pace.changed(speed, real);
          // Drop the lag on pause, or the paused world would keep catching up.
          pace = speed == 0 ? other.from(world.nowNanos(), real) : other;
          speedBeforePause = before > 0 ? before : speedBeforePause;
          return null;
        });
  }

  /** Pauses virtual time. */
  public CompletableFuture<Void> pause() {
    return speed(0);
  }

  /** Resumes at the speed before the pause. */
  public CompletableFuture<Void> resume() {
    return pace.speed() > 0 ? CompletableFuture.completedFuture(null) : speed(speedBeforePause);
  }

  /** Advances virtual time immediately, even while paused. */
  public CompletableFuture<Void> skip(long nanos) {
    return enter(
        world -> {
          runTo(world.nowNanos() + nanos);
          return null;
        });
  }

  /**
   * Advances virtual time immediately to the next event.
   *
   * @return the new virtual time in nanoseconds
   */
  public CompletableFuture<Long> skipToNext() {
    return enter(
        world -> {
          if (world.nextNanos() != Long.MAX_VALUE) {
            runTo(world.nextNanos());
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
    return enter(
        world -> {
          long lines = recorder.lines();
          long limit = world.nowNanos() + MAX_QUIET_NANOS;
          while (recorder.lines() == lines
              && world.nowNanos() < limit
              && failure == null
              && !closed) {
            runEvents(Math.min(limit, world.nextNanos()));
          }
          runTo(world.nowNanos());
          return recorder.lines() > lines;
        });
  }

  /**
   * Completes when a condition holds or a real time has passed.
   *
   * @param condition tested on the world's thread whenever the world may have changed
   */
  public CompletableFuture<Void> await(BooleanSupplier condition, long timeoutMillis) {
    var met = new CompletableFuture<Void>();
    posted.add(() -> waiters.add(new Waiter(condition, met)));
    return met.completeOnTimeout(null, timeoutMillis, TimeUnit.MILLISECONDS);
  }

  /**
   * Runs a task at the current time.
   *
   * @deprecated use {@link #submit}, which does the same
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // The annotations of Error Prone are no dependency.
  public <T> CompletableFuture<T> submitAtCurrentTime(Function<WorldStage, T> task) {
    return submit(task);
  }

  /** Adds a callback that runs when the world is closed. */
  public void onClose(Runnable callback) {
    CompletableFuture<?> unused = closing.thenRun(callback);
  }

  private void runTo(long nanos) {
    runEvents(nanos);
    pace = pace.from(stage.nowNanos(), realClock.getAsLong());
    notifyWatcher();
    if (failure != null) {
      throw new IllegalStateException("the simulation has stopped", failure);
    }
  }

  /**
   * Runs a task that needs a swarm on the world's thread.
   *
   * @return the task's result; fails with its exception, or with the error that stopped the world
   */
  public <T> CompletableFuture<T> submit(Function<WorldStage, T> task) {
    return submitAsync(stage -> CompletableFuture.completedFuture(task.apply(stage)));
  }

  /** Runs a task that takes virtual time. The result completes on the world's thread. */
  public <T> CompletableFuture<T> submitAsync(Function<WorldStage, CompletableFuture<T>> task) {
    return enterAsync(
        any ->
            any instanceof WorldStage swarm
                ? task.apply(swarm)
                : CompletableFuture.failedFuture(needsSwarm()));
  }

  /** Like {@link #submit}, for a task that works under any orchestrator. */
  public <T> CompletableFuture<T> enter(Function<ClusterStage, T> task) {
    return enterAsync(any -> CompletableFuture.completedFuture(task.apply(any)));
  }

  /** Like {@link #submitAsync}, for a task that works under any orchestrator. */
  public <T> CompletableFuture<T> enterAsync(Function<ClusterStage, CompletableFuture<T>> task) {
    if (Thread.currentThread().equals(owner)) {
      return execute(task);
    }
    var future = new CompletableFuture<T>();
    if (closed) {
      future.completeExceptionally(new IllegalStateException("the session has ended"));
      return future;
    }
    posted.add(
        () -> {
          // Run due events first, so that a replay can insert the task at the same position.
          // The clock rests while the thread sleeps, so it is moved up to the next event.
          runEvents(
              Math.max(
                  stage.nowNanos(),
                  Math.min(pace.virtualAt(realClock.getAsLong()), stage.nextNanos())));
          CompletableFuture<?> unused =
              execute(task)
                  .whenComplete(
                      (result, error) -> {
                        if (error == null) {
                          future.complete(result);
                        } else {
                          future.completeExceptionally(error);
                        }
                      });
        });
    return future;
  }

  private <T> CompletableFuture<T> execute(Function<ClusterStage, CompletableFuture<T>> task) {
    if (failure != null) {
      return CompletableFuture.failedFuture(failure);
    }
    try {
      return task.apply(stage);
    } catch (RuntimeException | StackOverflowError error) {
      // A stack overflow, for example on deeply nested input, fails only this task.
      return CompletableFuture.failedFuture(error);
    } catch (Error fatal) {
      failure = fatal;
      return CompletableFuture.failedFuture(fatal);
    }
  }

  /**
   * Sets a callback that runs on the world's thread whenever the world may have changed. An
   * exception in it stops the world.
   */
  public void watch(Consumer<ClusterStage> callback) {
    watcher = callback;
  }

  /** Returns the error that stopped the world, or null. */
  public Throwable failure() {
    return failure;
  }

  private void eventLoop() {
    while (!closed) {
      try {
        runPosted();
        catchUp();
        notifyWatcher();
        notifyWaiters();
        awaitWork();
      } catch (InterruptedException ended) {
        return;
      }
    }
  }

  /** Runs only the tasks that are already queued, so that busy clients cannot stop the clock. */
  private void runPosted() {
    for (int left = posted.size(); left > 0 && !closed; left--) {
      runTask(posted.remove());
    }
  }

  private void notifyWaiters() {
    for (Waiter waiter : waiters) {
      if (failure != null || waiter.condition().getAsBoolean()) {
        waiter.met().complete(null);
      }
    }
    waiters.removeIf(waiter -> waiter.met().isDone());
  }

  /** Runs due events, at most one time slice per call. */
  private void catchUp() {
    long due = pace.virtualAt(realClock.getAsLong());
    long now = stage.nowNanos();
    if (due > now) {
      // Time without events costs nothing, so the slice starts at the next event.
      runEvents(Math.min(due, Math.min(due, stage.nextNanos()) + SLICE_NANOS));
    }
  }

  private void runEvents(long untilNanos) {
    runGuarded(() -> stage.runTo(untilNanos));
  }

  private void notifyWatcher() {
    runGuarded(() -> watcher.accept(stage));
  }

  /**
   * Runs an action unless the world has failed or is closed. An exception stops the world but not
   * its thread, which must still fail the posted tasks.
   */
  private void runGuarded(Runnable action) {
    if (failure != null || closed) {
      return;
    }
    try {
      action.run();
    } catch (RuntimeException | Error fatal) {
      failure = fatal;
    }
  }

  /** Waits for the next event or posted task, whichever comes first. */
  private void awaitWork() throws InterruptedException {
    long next = failure == null ? stage.nextNanos() : Long.MAX_VALUE;
    long wait = Math.min(pace.realUntil(next, realClock.getAsLong()), MAX_SLEEP_NANOS);
    if (wait > 0) {
      Runnable task = posted.poll(wait, TimeUnit.NANOSECONDS);
      if (task != null && !closed) {
        runTask(task);
      }
    }
  }

  /** Stops the world and drops pending tasks. */
  @Override
  public void close() {
    closed = true;
    closing.complete(null);
    if (!Thread.currentThread().equals(owner)) {
      owner.interrupt();
    }
  }
}
