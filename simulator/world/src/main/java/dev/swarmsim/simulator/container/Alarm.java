package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.time.EventQueue;

/** Timer with at most one pending action; scheduling another cancels the previous one. */
final class Alarm {
  private final Ground ground;
  private EventQueue.Scheduled next;

  Alarm(Ground ground) {
    this.ground = ground;
  }

  void after(long nanos, Runnable action) {
    cancel();
    next = ground.after(nanos, action);
  }

  void cancel() {
    if (next != null) {
      next.cancel();
      next = null;
    }
  }
}
