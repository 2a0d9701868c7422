package dev.swarmsim.simulator.machine.net;

import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.base.time.LocalClock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Serial executor for everything that one process does: network input, timers and submitted tasks.
 * Tasks wait while the process is paused and are dropped after it ends.
 */
public final class NodeGate {
  /** The timers of a process, on the routine time of its machine's clock. */
  interface Timers {
    /** Removes and returns a due timer; null if there is none. */
    Runnable pollDue(long nowNanos);

    /** Returns when the next timer is due; {@link Long#MAX_VALUE} for never. */
    long nextNanos();
  }

  /** Records which process is running. Shared by all executors of a world, which use one thread. */
  static final class Turn {
    private NodeGate holder;
  }

  private record PauseListener(Runnable paused, Runnable resumed) {}

  private final Host host;
  private final EventQueue queue;
  private final LocalClock clock;
  private final Turn turn;
  private final Timers timers;
  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private final Runnable onTurn = this::onTurn;
  private final Runnable onAlarm = this::onAlarm;
  private final List<PauseListener> pauseListeners = new ArrayList<>();
  private EventQueue.Scheduled alarm;
  private boolean turnScheduled;
  private boolean paused;
  private long heldUp;
  private boolean crashed;
  private Throwable failure;

  NodeGate(SimNetwork network, String host, Timers timers) {
    this.host = network.host(host);
    this.queue = network.queue();
    this.clock = this.host.clock;
    this.turn = network.turn();
    this.timers = timers;
  }

  Host host() {
    return host;
  }

  Timers timers() {
    return timers;
  }

  /** Returns whether a task of this process is running. */
  boolean running() {
    return turn.holder == this;
  }

  /** Returns whether the process has crashed. */
  public boolean crashed() {
    return crashed;
  }

  /** Returns whether the process is paused. */
  public boolean paused() {
    return paused;
  }

  /**
   * Queues a task to run at the current virtual time, after those already queued. It waits while
   * the process is paused and is dropped if the process has crashed.
   */
  public void execute(Runnable task) {
    if (!crashed) {
      add(task);
      if (!running()) {
        scheduleTurn();
      }
    }
  }

  /**
   * Like {@link #execute}, but runs the task inline if no process is running. For callbacks of the
   * event queue.
   */
  public void enter(Runnable task) {
    if (crashed) {
      return;
    }
    if (isIdle()) {
      takeTurn(task);
      return;
    }
    add(task);
    if (!running()) {
      scheduleTurn();
    }
  }

  /** Like {@link #enter} for a task that passes a payload to an endpoint, as most events do. */
  void deliver(Endpoint endpoint, Object payload) {
    if (crashed || !isIdle()) {
      enter(() -> endpoint.arrived(payload));
      return;
    }
    turn.holder = this;
    try {
      endpoint.arrived(payload);
      finishTurn();
    } finally {
      turn.holder = null;
    }
  }

  private boolean isIdle() {
    return turn.holder == null && !turnScheduled && !paused && tasks.isEmpty();
  }

  private void add(Runnable task) {
    tasks.add(task);
    if (paused) {
      heldUp++;
    }
  }

  /** Pauses the process without notifying it, as a debugger or CPU starvation would. */
  public void pause() {
    if (!paused) {
      paused = true;
      pauseListeners.forEach(listener -> listener.paused().run());
    }
  }

  /** Registers callbacks for the start and end of each pause, including one in progress. */
  public void onPause(Runnable onStart, Runnable onEnd) {
    pauseListeners.add(new PauseListener(onStart, onEnd));
    if (paused) {
      onStart.run();
    }
  }

  /** Resumes the process: queued tasks run first, then due timers. */
  public void resume() {
    if (paused) {
      paused = false;
      scheduleTurn();
      pauseListeners.forEach(listener -> listener.resumed().run());
    }
  }

  /** Returns the number of tasks that were queued during pauses. */
  public long heldUp() {
    return heldUp;
  }

  /** Reschedules the timers after the clock's rate has changed. */
  public void clockChanged() {
    if (alarm != null) {
      alarm.cancel();
      alarm = null;
    }
    setAlarm();
  }

  /** Stops the process permanently and drops its tasks and timers. */
  void crash() {
    crashed = true;
    tasks.clear();
    if (alarm != null) {
      alarm.cancel();
      alarm = null;
    }
  }

  /** Stops the run with this exception at the end of the process's turn. */
  void fail(Throwable thrown) {
    if (failure == null) {
      failure = thrown;
    }
    if (!running()) {
      scheduleTurn();
    }
  }

  private void scheduleTurn() {
    if (!turnScheduled && !paused && !crashed) {
      turnScheduled = true;
      queue.after(0, onTurn);
    }
  }

  private void onTurn() {
    turnScheduled = false;
    onTurnIfIdle();
  }

  /** Runs {@code first}, unless it is null, then all queued tasks and due timers. */
  private void takeTurn(Runnable first) {
    turn.holder = this;
    try {
      if (first != null) {
        first.run();
      }
      finishTurn();
    } finally {
      turn.holder = null;
    }
  }

  private void finishTurn() {
    long timerNanos = runDueWork();
    if (failure != null) {
      Throwable thrown = failure;
      failure = null;
      throw new IllegalStateException("unexpected exception in a simulated node", thrown);
    }
    setAlarm(timerNanos);
  }

  /**
   * Runs tasks and due timers while the process can run, and returns when the next timer is due.
   */
  private long runDueWork() {
    while (!paused && !crashed && failure == null) {
      Runnable task = tasks.poll();
      if (task == null) {
        long timerNanos = timers.nextNanos();
        task = timerNanos > clock.routineNanos() ? null : timers.pollDue(clock.routineNanos());
        if (task == null) {
          return timerNanos;
        }
      }
      task.run();
    }
    return timers.nextNanos();
  }

  /** Schedules a wake-up for the next timer. */
  void setAlarm() {
    setAlarm(timers.nextNanos());
  }

  private void setAlarm(long timerNanos) {
    long next = clock.virtualAtRoutine(timerNanos);
    if (crashed || next == Long.MAX_VALUE || (alarm != null && alarm.timeNanos() <= next)) {
      return;
    }
    if (alarm != null) {
      alarm.cancel();
    }
    alarm = queue.at(next, onAlarm).routine();
  }

  private void onAlarm() {
    alarm = null;
    onTurnIfIdle();
  }

  private void onTurnIfIdle() {
    if (!paused && !crashed) {
      takeTurn(null);
    }
  }
}
