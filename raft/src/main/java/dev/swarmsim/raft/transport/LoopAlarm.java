package dev.swarmsim.raft.transport;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * One-shot timer that fires on an event loop at the earliest deadline set since it last fired. If a
 * deadline is postponed, the timer fires early and the callback sets it again, which is cheaper
 * than rescheduling every time.
 *
 * <p>Use only on the event loop.
 */
public final class LoopAlarm {
  private final EventLoop loop;
  private final Runnable callback;
  private ScheduledFuture<?> scheduled;
  private long atNanos = Long.MAX_VALUE;

  /** Creates a timer that is not set. */
  public LoopAlarm(EventLoop loop, Runnable callback) {
    this.loop = loop;
    this.callback = callback;
  }

  /**
   * Makes the timer fire at or before the deadline.
   *
   * @param deadlineNanos time on the loop's ticker; {@link Long#MAX_VALUE} for never
   */
  public void setNoLaterThan(long deadlineNanos) {
    if (deadlineNanos < atNanos) {
      cancel();
      atNanos = deadlineNanos;
      long delay = Math.max(0, deadlineNanos - loop.ticker().nanoTime());
      scheduled = loop.schedule(this::fire, delay, TimeUnit.NANOSECONDS);
    }
  }

  /** Cancels the timer until it is set again. */
  public void cancel() {
    if (scheduled != null) {
      scheduled.cancel(false);
      scheduled = null;
    }
    atNanos = Long.MAX_VALUE;
  }

  private void fire() {
    scheduled = null;
    atNanos = Long.MAX_VALUE;
    callback.run();
  }
}
