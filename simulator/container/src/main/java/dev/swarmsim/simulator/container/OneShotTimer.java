package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.time.EventQueue;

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
}
