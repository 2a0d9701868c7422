package dev.swarmsim.simulator.machine;

import dev.swarmsim.simulator.base.time.ChangeCounter;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.base.time.LocalClock;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.machine.net.NodeGate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * One process on a machine. Schedules all its work, so that it waits while the process is paused
 * and is dropped when the process is killed. Times refer to the machine's monotonic clock.
 */
public final class SimProcess implements VirtualClock {
  private final String name;
  private final EventQueue queue;
  private final LocalClock clock;
  private final NodeGate gate;
  private final List<DeadlineTimer> timers = new ArrayList<>();
  private final List<LongConsumer> skipListeners = new ArrayList<>();

  public SimProcess(String name, EventQueue queue, LocalClock clock, NodeGate gate) {
    this.name = name;
    this.queue = queue;
    this.clock = clock;
    this.gate = gate;
  }

  /** Returns the name of its program, as in "the Engine on m1". */
  public String name() {
    return name;
  }

  /** Returns its executor, for which {@link Infrastructure#wires} opens transports. */
  public NodeGate gate() {
    return gate;
  }

  @Override
  public long nowNanos() {
    return clock.nowNanos();
  }

  @Override
  public long wallNanos() {
    return clock.wallNanos();
  }

  /** Returns the monotonic time without the quiet time that was skipped. */
  public long routineNanos() {
    return clock.routineNanos();
  }

  /** See {@link LocalClock#hasCome}. */
  public boolean hasCome(long timeNanos) {
    return clock.hasCome(timeNanos);
  }

  /** Returns the changes of its world. */
  public ChangeCounter changes() {
    return queue.changes();
  }

  /** Returns how far the wall clock is ahead of the monotonic one. */
  public long wallOffsetNanos() {
    return wallNanos() - nowNanos();
  }

  public boolean paused() {
    return gate.paused();
  }

  /** Registers callbacks for the start and end of each pause. */
  public void onPause(Runnable onStart, Runnable onEnd) {
    gate.onPause(onStart, onEnd);
  }

  /** Schedules a task at a time; it runs only if the process still exists. */
  public EventQueue.Scheduled at(long timeNanos, Runnable task) {
    return queue.at(clock.virtualAt(timeNanos), new Gated(gate, task));
  }

  private record Gated(NodeGate gate, Runnable task) implements Runnable {
    @Override
    public void run() {
      gate.enter(task);
    }
  }

  /** Converts a time on the machine's clock to virtual time. */
  long virtualAt(long timeNanos) {
    return clock.virtualAt(timeNanos);
  }

  /** Registers a timer to be rescheduled when the clock changes. */
  void register(DeadlineTimer timer) {
    timers.add(timer);
  }

  /** Reschedules the timers after the machine's clock has changed speed. */
  public void clockChanged() {
    gate.clockChanged();
    timers.forEach(DeadlineTimer::clockChanged);
  }

  /** Registers a callback that receives the nanoseconds of each skip of quiet time. */
  public void onSkip(LongConsumer listener) {
    skipListeners.add(listener);
  }

  void skipped(long nanos) {
    timers.forEach(timer -> timer.skipped(nanos));
    skipListeners.forEach(listener -> listener.accept(nanos));
  }

  /** Returns the number of tasks that pauses have delayed so far. */
  public long heldUp() {
    return gate.heldUp();
  }

  /** Schedules a task after a delay; it runs only if the process still exists. */
  public EventQueue.Scheduled after(long delayNanos, Runnable task) {
    return at(clock.nowNanos() + Math.max(0, delayNanos), task);
  }

  /**
   * Like {@link #after}, but measures the delay in virtual time instead of on the machine's clock.
   */
  public EventQueue.Scheduled afterVirtual(long delayNanos, Runnable task) {
    return queue.after(delayNanos, new Gated(gate, task));
  }

  /**
   * Like {@link #after}, for a task that a skip of quiet time postpones.
   *
   * @param steadyNanos supplies for how long from then it may be postponed; {@link Long#MAX_VALUE}
   *     for any time
   */
  public EventQueue.Scheduled routineAfter(
      long delayNanos, LongSupplier steadyNanos, Runnable task) {
    return after(delayNanos, task)
        .routineUntil(() -> {
          long nanos = gate.crashed() ? Long.MAX_VALUE : steadyNanos.getAsLong();
          return nanos > Long.MAX_VALUE / 2 ? Long.MAX_VALUE : virtualAt(nowNanos() + nanos);
        });
  }

  /** Runs a task now, or on resume if the process is paused; drops it if the process was killed. */
  public void run(Runnable task) {
    gate.enter(task);
  }

  @Override
  public CompletableFuture<Void> sleep(long delayNanos) {
    var slept = new CompletableFuture<Void>();
    after(delayNanos, () -> slept.complete(null));
    return slept;
  }
}
