package dev.swarmsim.cli.report;

import dev.swarmsim.cli.text.JsonOutput;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.runner.cause.FailureExplanation;
import dev.swarmsim.simulator.runner.verdict.RunVerdict;
import dev.swarmsim.simulator.scenario.Problem;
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
    for (String verdict : List.of("held", "broken", "invalid", "undecided")) {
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
    putVerdict(json, ran.tested(), ran.explanations());
    if (!ran.log().isEmpty()) {
      json.put("story", log(ran.log()));
    }
  }

  /** Adds the checks, and what they have tested. */
  static void putVerdict(
      JsonObject json, RunVerdict verdict, List<FailureExplanation> explanations) {
    RunVerdict.Kind own = RunVerdict.Kind.EXPECTATION;
    var counts =
        new JsonObject()
            .put("held", verdict.count(own, RunVerdict.Entry::passed))
            .put("broken", verdict.count(own, RunVerdict.Entry::failed))
            .put("untested", verdict.count(own, entry -> entry.untested().isPresent()));
    json.put("expectations", counts.build())
        .put("checksSwitchedOff", verdict.switchedOff())
        .put("warnings", verdict.warnings())
        .put(
            "checks", verdict.entries().stream().map(entry -> check(entry, explanations)).toList());
  }

  private static Map<String, Object> check(
      RunVerdict.Entry entry, List<FailureExplanation> explanations) {
    CheckResult check = entry.check();
    var json =
        new JsonObject()
            .put("name", check.name())
            .put("outcome", check.outcome().name().toLowerCase(Locale.ROOT));
    check.timeNanos().ifPresent(time -> json.put("timeNanos", time));
    json.put("detail", check.detail())
        .put("line", check.line())
        .put("kind", entry.kind().toString())
        .put("tested", entry.untested().isEmpty());
    if (!entry.passed()) {
      json.put(
          "reason",
          entry
              .untested()
              .orElseGet(
                  () -> String.join("\n", FailureExplanation.linesFor(check, explanations))));
    } else if (entry.kind() == RunVerdict.Kind.EXPECTATION) {
      json.put("evidence", check.detail());
    }
    return json.build();
  }

  static List<Map<String, Object>> log(List<RunLogLine> log) {
    return log.stream()
        .map(line ->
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
