package dev.swarmsim.simulator.campaign;

import dev.swarmsim.simulator.stored.Checksum;
import dev.swarmsim.simulator.text.json.Json;
import dev.swarmsim.simulator.text.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * A run of a campaign with all that is stored of it, which the released records cannot hold.
 *
 * @param reason see {@link FailureReason#key}; empty if there is none, as in older results files
 * @param why the reason as a sentence; may be empty
 * @param statements see {@code RunVerdict.statements}; empty in older results files
 */
public record JudgedRun(RunRecord result, String reason, String why, List<String> statements) {
  /** Returns a run without a reason. */
  public static JudgedRun of(RunRecord result) {
    return new JudgedRun(result, "", "", List.of());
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
    return Checksum.seal(Json.compact(json.build()));
  }

  /** Parses a line; empty if it is not a complete record. */
  static Optional<JudgedRun> ofJson(String line) {
    return RunRecord.parse(
        line,
        (result, fields) ->
            new JudgedRun(
                result,
                RunRecord.text(fields, "reason"),
                RunRecord.text(fields, "why"),
                fields.get("statements") instanceof List<?> all
                    ? all.stream().map(String::valueOf).toList()
                    : List.of()));
  }
}
