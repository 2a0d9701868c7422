package dev.swarmsim.simulator.campaign;

import dev.swarmsim.simulator.base.stored.Checksum;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A run of a campaign with everything that is stored of it.
 *
 * @param reason see {@code FailureReason.key}; empty if there is none, as in older results files
 * @param why the reason as a sentence; may be empty
 * @param statements see {@code RunVerdict.statements}; empty in older results files
 * @param untested the checks and listed commands that some run of the campaign must test, and this
 *     run has not. Each maps to the reason, which is empty for a command that was not drawn
 * @param partial whether the run counts as held in the campaign, although alone it would be
 *     undecided
 */
public record CampaignRun(
    RunRecord result,
    String reason,
    String why,
    List<String> statements,
    SortedMap<String, String> untested,
    boolean partial) {
  /** Returns a run without a reason. */
  public static CampaignRun of(RunRecord result) {
    return new CampaignRun(result, "", "", List.of(), new TreeMap<>(), false);
  }

  /** Returns its line in a results file, with the checksum. */
  String toStoredLine() {
    JsonObject json = result.fields();
    if (!reason.isEmpty()) {
      json.put("reason", reason).put("why", why);
    }
    if (!statements.isEmpty()) {
      json.put("statements", statements);
    }
    if (!untested.isEmpty()) {
      json.put("untested", new TreeMap<String, Object>(untested));
    }
    if (partial) {
      json.put("partial", true);
    }
    return Checksum.seal(Json.compact(json.build()));
  }

  /** Parses a line; empty if it is not a complete record. */
  static Optional<CampaignRun> ofJson(String line) {
    return RunRecord.parse(
        line,
        (result, fields) ->
            new CampaignRun(
                result,
                RunRecord.text(fields, "reason"),
                RunRecord.text(fields, "why"),
                fields.get("statements") instanceof List<?> all
                    ? all.stream().map(String::valueOf).toList()
                    : List.of(),
                texts(fields.get("untested")),
                Boolean.TRUE.equals(fields.get("partial"))));
  }

  private static SortedMap<String, String> texts(Object json) {
    var texts = new TreeMap<String, String>();
    if (json instanceof Map<?, ?> map) {
      map.forEach((key, value) -> texts.put(String.valueOf(key), String.valueOf(value)));
    }
    return texts;
  }
}
