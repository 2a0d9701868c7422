package dev.swarmsim.simulator.base.bounded;

import java.util.concurrent.CancellationException;

/** Ends work for a user's pattern or template when its world is closed. */
public final class Cancellation {
  private Cancellation() {}

  /**
   * Throws if the thread was interrupted, which closing a served world does. One command can apply
   * a pattern or template to many objects without an event in between.
   *
   * @throws CancellationException if so
   */
  public static void check() {
    if (Thread.currentThread().isInterrupted()) {
      throw new CancellationException("the world was closed");
    }
  }
}
