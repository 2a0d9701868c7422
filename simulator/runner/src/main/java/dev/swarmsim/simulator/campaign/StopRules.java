package dev.swarmsim.simulator.campaign;

import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Limits after which a campaign starts no more runs. Runs in progress still finish.
 *
 * @param wallNanos time limit in real nanoseconds; {@link Long#MAX_VALUE} for none
 * @param failures limit on runs that do not hold; {@link Long#MAX_VALUE} for none
 * @param interrupted whether a stop was requested
 */
public record StopRules(long wallNanos, long failures, BooleanSupplier interrupted) {
  /** No limits: all seeds are run. */
  public static final StopRules NONE = new StopRules(Long.MAX_VALUE, Long.MAX_VALUE, () -> false);

  /** Returns the reason to stop; empty if the campaign may continue. */
  public Optional<CampaignStopReason> reached(long tookNanos, long failed) {
    if (interrupted.getAsBoolean()) {
      return Optional.of(CampaignStopReason.INTERRUPTED);
    }
    if (failed >= failures) {
      return Optional.of(CampaignStopReason.FAILURES);
    }
    return tookNanos >= wallNanos ? Optional.of(CampaignStopReason.TIME) : Optional.empty();
  }
}
