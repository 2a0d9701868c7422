package dev.swarmsim.cli.report;

import dev.swarmsim.cli.text.JsonOutput;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.record.Recording;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.runner.verdict.RunVerdict;
import java.util.List;

/** Formats {@code result.json}, the result of a recorded run. */
public final class RunJson {
  private RunJson() {}

  /**
   * Returns the JSON text, without a trailing line feed.
   *
   * @param build the build that ran it
   * @param trace the name of the trace's file
   */
  public static String text(Recording recording, Build build, String trace) {
    RunResult result = recording.result();
    var json =
        JsonOutput.by(build)
            .put("java", build.java())
            .put("name", result.scenario())
            .put(
                "verdict",
                RunVerdict.isUndecided(result) ? "undecided" : result.held() ? "held" : "broken")
            .put("seed", Seeds.format(result.seed()))
            .put("traceHash", result.traceHash())
            .put("trace", trace)
            .put("traceLevel", recording.level().toString())
            .put("virtualNanos", result.virtualNanos());
    recording.untilNanos().ifPresent(until -> json.put("untilNanos", until));
    json.put("events", result.events()).put("counters", recording.counters().counts());
    result.failure().ifPresent(failure -> json.put("failure", JsonReport.failure(failure)));
    JsonReport.putVerdict(json, recording.verdict(), List.of());
    return JsonOutput.text(json.put("findings", result.findings()).put("marks", result.marks()));
  }
}
