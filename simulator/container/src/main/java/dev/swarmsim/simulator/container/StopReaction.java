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
record StopReaction(long needsNanos, int code) {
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
   * @param commandModel the model of its command
   * @param usual draws the normal time to stop, in nanoseconds
   */
  static StopReaction of(
      Container container,
      boolean hangs,
      Behaviour.Stop behaviour,
      long ageNanos,
      CommandModel commandModel,
      LongSupplier usual) {
    boolean unresponsive =
        hangs
            || container.state() == Container.State.PAUSED
            || (container.health() == Container.Health.UNHEALTHY && !container.isOwn());
    if (unresponsive) {
      return new StopReaction(NEVER, 0);
    }
    if (behaviour.ignored().isEmpty()) {
      Optional<CommandModel.End> caught = commandModel.withSigterm(ageNanos).exitAfterTrap();
      if (caught.isPresent()) {
        return new StopReaction(caught.get().afterNanos() - ageNanos, caught.get().code());
      }
    }
    if (behaviour.ignored().orElseGet(commandModel::ignoresSigterm)) {
      return new StopReaction(NEVER, 0);
    }
    // Under an init process the command is not PID 1, so SIGTERM ends it even without a handler.
    boolean terminated =
        container.isOwn()
            && container.task().getSpec().getContainer().getInit()
            && commandModel.withoutInit().ignoresSigterm();
    return new StopReaction(usual.getAsLong(), terminated ? TERMINATED : 0);
  }
}
