package dev.swarmsim.kubernetes.kubelet;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;

/**
 * Stops one run of a container: its {@code preStop} hook, the wait for its turn, SIGTERM, and
 * SIGKILL. All share the grace period, but at least 2 s lie between the two signals.
 */
final class ContainerStop {
  private static final long MIN_GRACE_NANOS = 2 * Times.SECOND;

  private final ContainerContext container;
  private final String id;
  private long deadlineNanos;
  private boolean inHook;
  private boolean hasTurn;
  private boolean signalled;
  private Runnable cancelDeadline = () -> {};

  /** Reports the stop, and begins the hook. The signal needs a call of {@link #proceed}. */
  ContainerStop(ContainerContext container, String id, long graceNanos, String message) {
    this.container = container;
    this.id = id;
    this.deadlineNanos = container.timers().monotonicNanos() + graceNanos;
    container.inform("Killing", message);
    Tree hook = container.spec().tree("lifecycle.preStop");
    if (graceNanos > 0 && !hook.isEmpty()) {
      inHook = true;
      container.hook(
          hook,
          id,
          graceNanos + MIN_GRACE_NANOS,
          failure -> {
            failure.ifPresent(_ -> container.warn("FailedPreStopHook", "PreStopHook failed"));
            inHook = false;
            signalWhenDue();
          });
    }
  }

  String id() {
    return id;
  }

  /**
   * Continues the stop.
   *
   * @param graceNanos from now; it counts only if it ends before the earlier period
   * @param turn whether the containers that must end before this one have ended
   */
  void proceed(long graceNanos, boolean turn) {
    hasTurn |= turn;
    long requestedNanos = container.timers().monotonicNanos() + graceNanos;
    if (requestedNanos < deadlineNanos) {
      deadlineNanos = requestedNanos;
      signalled = false;
    }
    signalWhenDue();
  }

  private void signalWhenDue() {
    if (signalled) {
      return;
    }
    cancelDeadline.run();
    long leftNanos = deadlineNanos - container.timers().monotonicNanos();
    if ((hasTurn && !inHook) || leftNanos <= 0) {
      signalled = true;
      container.runtime().stop(id, Math.max(MIN_GRACE_NANOS, leftNanos));
    } else {
      cancelDeadline = container.timers().after(leftNanos, this::signalWhenDue);
    }
  }
}
