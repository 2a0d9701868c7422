package dev.swarmsim.simulator.campaign;

import java.util.Locale;

/** Reason why a campaign stopped. */
public enum CampaignStopReason {
  /** All seeds were run. */
  SEEDS,
  /** The failure limit was reached. */
  FAILURES,
  /** The time limit was reached. */
  TIME,
  /** The campaign was interrupted. */
  INTERRUPTED;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
