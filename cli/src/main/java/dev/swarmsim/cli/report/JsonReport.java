package dev.swarmsim.cli.report;

import dev.swarmsim.cli.text.JsonOutput;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.scenario.Problem;
import dev.swarmsim.simulator.stored.Build;
import dev.swarmsim.simulator.text.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Formats verdicts as JSON. Times are virtual nanoseconds; seeds are strings in the syntax of
 * {@code --seed}.
 */
final class JsonReport {
  private JsonReport() {}

  static String text(List<Outcome> outcomes, Build build) {
    var total = new JsonObject();
    for (String verdict : List.of("held", "broken", "invalid")) {
      total.put(verdict, outcomes.stream().filter(o -> o.verdict().equals(verdict)).count());
    }
    return JsonOutput.text(
        JsonOutput.by(build)
            .put("scenarios", outcomes.stream().map(JsonReport::outcome).toList())
            .put("total", total.build()));
  }

  private static Map<String, Object> outcome(Outcome outcome) {
    var json = new JsonObject().put("file", outcome.file()).put("verdict", outcome.verdict());
    switch (outcome) {
      case Outcome.Ran ran -> ran(json, ran);
      case Outcome.Invalid invalid ->
          json.put("problems", invalid.problems().stream().map(JsonReport::problem).toList());
    }
    return json.build();
  }

  private static void ran(JsonObject json, Outcome.Ran ran) {
    json.put("name", ran.result().scenario())
        .put("seed", Seeds.format(ran.result().seed()))
        .put("traceHash", ran.result().traceHash())
        .put("virtualNanos", ran.result().virtualNanos())
        .put("events", ran.result().events())
        .put("repeat", ran.followUp().repeat());
    ran.followUp().kept().ifPresent(kept -> json.put("kept", kept));
    json.put("checks", checks(ran.result().checks()));
    if (!ran.log().isEmpty()) {
      json.put("story", log(ran.log()));
    }
  }

  /** Converts check results to JSON. */
  static List<Map<String, Object>> checks(List<CheckResult> checks) {
    return checks.stream()
        .map(
            check -> {
              var json =
                  new JsonObject()
                      .put("name", check.name())
                      .put("outcome", check.outcome().name().toLowerCase(Locale.ROOT));
              check.timeNanos().ifPresent(time -> json.put("timeNanos", time));
              return json.put("detail", check.detail()).put("line", check.line()).build();
            })
        .toList();
  }

  static List<Map<String, Object>> log(List<RunLogLine> log) {
    return log.stream()
        .map(
            line ->
                new JsonObject()
                    .put("timeNanos", line.timeNanos())
                    .put("kind", line.kind().name().toLowerCase(Locale.ROOT))
                    .put("node", line.node())
                    .put("text", line.text())
                    .build())
        .toList();
  }

  private static Map<String, Object> problem(Problem problem) {
    var json =
        new JsonObject()
            .put("line", problem.line())
            .put("column", problem.column())
            .put("message", problem.message());
    problem.suggestion().ifPresent(suggestion -> json.put("suggestion", suggestion));
    return json.build();
  }

  /** Converts a failure to JSON. */
  static Map<String, Object> failure(Failure failure) {
    return new JsonObject()
        .put("check", failure.check())
        .put("timeNanos", failure.timeNanos())
        .put("text", failure.text())
        .put("signature", failure.signature())
        .build();
  }
}
