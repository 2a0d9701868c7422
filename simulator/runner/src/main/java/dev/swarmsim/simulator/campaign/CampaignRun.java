package dev.swarmsim.simulator.campaign;

import dev.swarmsim.simulator.stored.Checksum;
import dev.swarmsim.simulator.text.json.Json;
import dev.swarmsim.simulator.text.json.JsonObject;
import java.util.Optional;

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

  /** Returns its line in a results file, with the checksum. */
  String toStoredLine() {
    JsonObject json = result.fields();
    if (!reason.isEmpty()) {
      json.put("reason", reason).put("why", why);
    }
    return Checksum.seal(Json.compact(json.build()));
  }

  /** Parses a line; empty if it is not a complete record. */
  static Optional<CampaignRun> ofJson(String line) {
    return RunRecord.parse(
        line,
        (result, fields) ->
            new CampaignRun(
                result, RunRecord.text(fields, "reason"), RunRecord.text(fields, "why")));
  }
}
