package dev.swarmsim.simulator.machine;

import dev.swarmsim.simulator.base.time.EventQueue;
import java.util.function.LongSupplier;

/**
 * Wakes a state machine at its deadline. Postponing the deadline does not touch the event queue:
 * the old event fires early and reschedules itself.
 */
public final class DeadlineTimer {
  private final SimProcess process;
  private final Runnable due;
  private final Runnable wake = this::wake;
  private long deadlineNanos = Long.MAX_VALUE;
  private EventQueue.Scheduled scheduled;

  /** Null unless the timer is routine. */
  private LongSupplier routineUntil;

  public DeadlineTimer(SimProcess process, Runnable due) {
    this.process = process;
    this.due = due;
    process.register(this);
  }

  /** Makes this a timer of heartbeats and timeouts, which a skip of quiet time postpones. */
  public DeadlineTimer routine() {
    return routineUntil(() -> Long.MAX_VALUE);
  }

  /** Like {@link #routine}, but no skip passes the supplied time on the machine's clock. */
  public DeadlineTimer routineUntil(LongSupplier nanos) {
    routineUntil = () -> process.virtualAt(nanos.getAsLong());
    return this;
  }

  void skipped(long nanos) {
    if (routineUntil != null && deadlineNanos != Long.MAX_VALUE) {
      deadlineNanos += nanos;
    }
  }

  /** Sets the deadline; {@link Long#MAX_VALUE} for none. */
  public void set(long nanos) {
    deadlineNanos = nanos;
    if (nanos == Long.MAX_VALUE
        || (scheduled != null && scheduled.timeNanos() <= process.virtualAt(nanos))) {
      return;
    }
    if (scheduled != null) {
      scheduled.cancel();
    }
    scheduled = process.at(nanos, wake);
    if (routineUntil != null) {
      scheduled.routineUntil(routineUntil);
    }
  }

  /** Reschedules the timer after the machine's clock has changed. */
  void clockChanged() {
    if (scheduled != null) {
      scheduled.cancel();
      scheduled = null;
    }
    set(deadlineNanos);
  }

  private void wake() {
    scheduled = null;
    if (deadlineNanos == Long.MAX_VALUE) {
      return;
    }
    if (process.nowNanos() < deadlineNanos) {
      set(deadlineNanos);
      return;
    }
    deadlineNanos = Long.MAX_VALUE;
    due.run();
  }
}
