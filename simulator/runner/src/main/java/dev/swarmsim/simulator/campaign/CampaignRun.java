package dev.swarmsim.simulator.campaign;

/**
 * A run of a campaign with the reason of its failure, which the released record cannot hold.
 *
 * @param reason see {@link FailureReason#key}; empty if there is none, as in older results files
 * @param why the reason as a sentence; may be empty
 */
public record CampaignRun(RunRecord result, String reason, String why) {
  /** Returns a run without a reason. */
  public static CampaignRun of(RunRecord result) {
    return new CampaignRun(result, "", "");
  }
}
