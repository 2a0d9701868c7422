package dev.swarmsim.cli.live;

import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.machine.check.CheckFailure;
import java.util.List;
import java.util.function.Consumer;

/** Reports each broken check of a served swarm, and a stopped recording, once. */
final class ServeWarnings {
  private final LiveWorld world;
  private final long beganNanos;
  private final SessionRecording session;
  private final Consumer<String> errors;
  private int reported;
  private boolean stopReported;

  /**
   * @param beganNanos virtual time that printed times are relative to
   */
  ServeWarnings(
      LiveWorld world, long beganNanos, SessionRecording session, Consumer<String> errors) {
    this.world = world;
    this.beganNanos = beganNanos;
    this.session = session;
    this.errors = errors;
  }

  /** Prints the warnings that are new since the last call. */
  void poll() {
    List<CheckFailure> breaches = world.violations().first();
    for (CheckFailure breach : breaches.subList(reported, breaches.size())) {
      errors.accept(
          "check broken at %s: %s: %s"
              .formatted(
                  VirtualTimes.clock(breach.timeNanos() - beganNanos),
                  breach.check(),
                  breach.text()));
    }
    reported = breaches.size();
    if (!stopReported && session.stopped().isPresent()) {
      stopReported = true;
      errors.accept("the session is no longer recorded: " + session.stopped().get());
    }
  }
}
