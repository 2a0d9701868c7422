package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.scenario.Behaviour;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * A container's reaction to the stop signal (SIGTERM).
 *
 * @param needsNanos time until it exits; {@link #NEVER} if it ignores the signal
 * @param code the exit code
 */
record Leaving(long needsNanos, int code) {
  static final long NEVER = Long.MAX_VALUE;

  /** Exit code of a process terminated by SIGTERM: 128 + 15. */
  private static final int TERMINATED = 143;

  /**
   * Determines the reaction to a signal that is sent now.
   *
   * @param container its current state
   * @param hangs whether its process hangs
   * @param behaviour the scenario's stop settings
   * @param ageNanos time since its start
   * @param meaning the model of its command
   * @param usual draws the normal time to stop, in nanoseconds
   */
  static Leaving of(
      Container container,
      boolean hangs,
      Behaviour.Stop behaviour,
      long ageNanos,
      ShellMeaning meaning,
      LongSupplier usual) {
    boolean still =
        hangs
            || container.state() == Container.State.PAUSED
            || (container.health() == Container.Health.UNHEALTHY && !container.isOwn());
    if (still) {
      return new Leaving(NEVER, 0);
    }
    if (behaviour.ignored().isEmpty()) {
      Optional<ShellMeaning.End> caught = meaning.askedToStop(ageNanos).caughtEnd();
      if (caught.isPresent()) {
        return new Leaving(caught.get().afterNanos() - ageNanos, caught.get().code());
      }
    }
    if (behaviour.ignored().orElseGet(meaning::ignoresSigterm)) {
      return new Leaving(NEVER, 0);
    }
    // Under an init process the command is not PID 1, so SIGTERM ends it even without a handler.
    boolean dies =
        container.isOwn()
            && container.task().getSpec().getContainer().getInit()
            && meaning.withoutInit().ignoresSigterm();
    return new Leaving(usual.getAsLong(), dies ? TERMINATED : 0);
  }
}
