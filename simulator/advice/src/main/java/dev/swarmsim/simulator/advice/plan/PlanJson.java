package dev.swarmsim.simulator.advice.plan;

import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.rehearsal.Runs;
import dev.swarmsim.simulator.advice.rehearsal.ServiceImpact;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The JSON fields of a plan. */
final class PlanJson {
  private PlanJson() {}

  /** Returns the worst result for each object with the range, and the rollouts of each run. */
  static Map<String, Object> of(Forecast forecast) {
    Plan plan = forecast.worst();
    var json =
        new JsonObject()
            .put("blocked", forecast.isBlocked())
            .put("exact", forecast.isExact())
            .put("runCount", forecast.runs().total())
            .put("error", plan.error().orElse(null))
            .put(
                "errors",
                forecast.errors().stream()
                    .map(same ->
                        new JsonObject()
                            .put("error", same.results().getFirst())
                            .put("inRuns", same.results().size())
                            .build())
                    .toList())
            .put("warnings", plan.warnings())
            .put("harms", Harm.json(forecast.runs().map(Plan::harms)))
            .put(
                "changes",
                forecast.changes().stream().map(change -> change(change, forecast)).toList())
            .put("unjudged", forecast.unjudged(true))
            .put("unchanged", forecast.unchanged())

            // These four are for PlanWording.remarks to fill in.
            .put("assumptions", List.of())
            .put("keptNetworks", Map.of())
            .put("notInFile", List.of())
            .put("unsetVariables", List.of());
    if (forecast.runs().total() > 1) {
      json.put(
          "runs",
          forecast.runs().results().stream()
              .sorted(Plan.BY_HARM.reversed())
              .map(run -> run.rollouts().stream().map(rollout -> rollout.json().build()).toList())
              .toList());
    }
    return json.build();
  }

  private static Map<String, Object> change(Runs<ObjectChange> runs, Forecast forecast) {
    ObjectChange change = Forecast.shown(runs);
    var json =
        new JsonObject()
            .put("kind", change.kind())
            .put("name", change.name())
            .put("operation", Prose.word(change.operation()))
            .put("inRuns", runs.results().size())
            .put("settings", change.settings().stream().map(ObjectChange.Setting::json).toList())
            .put("assumptions", forecast.worst().wording().assumptions(runs))
            .put("warnings", warnings(runs, forecast));
    runs.having(ObjectChange::rollout).ifPresent(rollouts -> json.put("tasks", rollouts(rollouts)));
    forecast
        .withoutNewImage(change)
        .ifPresent(rollout -> json.put("tasksWithoutImage", rollout.json().build()));
    return json.build();
  }

  /** Programs that predate the field "harms" find lost data among an object's warnings. */
  private static List<String> warnings(Runs<ObjectChange> runs, Forecast forecast) {
    ObjectChange change = Forecast.shown(runs);
    var subject = new Harm.Subject(change.kind(), change.name());
    var warnings =
        new ArrayList<>(
            forecast.worst().wording().warnings(runs).stream().map(Block.Paragraph::text).toList());
    for (Runs<Harm> same : forecast.runs().grouped(Plan::harms, Harm::key)) {
      Harm harm = same.results().getFirst();
      if (harm.concernsFiles() && harm.subject().equals(subject)) {
        warnings.add(same.qualify(harm.text()));
      }
    }
    return warnings;
  }

  private static Map<String, Object> rollouts(Runs<Rollout> runs) {
    var endings = new JsonObject();
    runs.grouped(List::of, Rollout::ending)
        .forEach(same ->
            endings.put(Prose.word(same.results().getFirst().ending()), same.results().size()));
    return runs.worst(Rollout.BY_HARM)
        .json()
        .put("endings", endings.build())
        .put(
            "range",
            ServiceImpact.ranges(runs.map(Rollout::impact))
                .put("pending", runs.range(Rollout::pending))
                .build())
        .build();
  }
}
