package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.base.time.EventQueue;
import java.util.function.LongSupplier;

/** Timer with at most one pending action; scheduling another cancels the previous one. */
final class OneShotTimer {
  private final ContainerHost host;
  private EventQueue.Scheduled next;

  OneShotTimer(ContainerHost host) {
    this.host = host;
  }

  void after(long nanos, Runnable action) {
    cancel();
    next = host.after(nanos, action);
  }

  void cancel() {
    if (next != null) {
      next.cancel();
      next = null;
    }
  }

  /** Lets a skip of quiet time postpone the pending action, up to the supplied virtual time. */
  void routineUntil(LongSupplier nanos) {
    if (next != null) {
      next.routineUntil(nanos);
    }
  }
}
