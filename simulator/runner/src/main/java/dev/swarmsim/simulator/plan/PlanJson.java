package dev.swarmsim.simulator.plan;

import dev.swarmsim.simulator.advice.Prose;
import dev.swarmsim.simulator.json.JsonObject;
import java.util.List;
import java.util.Map;

/** The JSON fields of a plan. */
final class PlanJson {
  private PlanJson() {}

  /** Returns the first plan, and the rollouts of each run if there are several. */
  static Map<String, Object> of(List<DeploymentPlan> plans) {
    DeploymentPlan plan = plans.getFirst();
    var json =
        new JsonObject()
            .put("blocked", plan.isBlocked())
            .put("error", plan.error().orElse(null))
            .put("warnings", plan.warnings())
            .put("changes", plan.changes().stream().map(PlanJson::change).toList())
            .put("unchanged", plan.unchanged())
            .put("notInFile", plan.orphans());
    if (plans.size() > 1) {
      json.put(
          "runs",
          plans.stream()
              .map(run -> run.rollouts().stream().map(PlanJson::rollout).toList())
              .toList());
    }
    return json.build();
  }

  private static Map<String, Object> change(ObjectChange change) {
    var json =
        new JsonObject()
            .put("kind", change.kind())
            .put("name", change.name())
            .put("operation", Prose.word(change.operation()))
            .put("settings", change.settings().stream().map(PlanJson::setting).toList());
    change.rollout().ifPresent(rollout -> json.put("tasks", rollout(rollout)));
    return json.build();
  }

  private static Map<String, Object> setting(ObjectChange.Setting setting) {
    return new JsonObject()
        .put("name", setting.name())
        .put("before", setting.before().orElse(null))
        .put("after", setting.after().orElse(null))
        .build();
  }

  private static Map<String, Object> rollout(Rollout rollout) {
    var json = new JsonObject();
    rollout.impact().json().forEach(json::put);
    return json.put("desired", rollout.desired())
        .put("pending", rollout.pending())
        .put("ending", Prose.word(rollout.ending()))
        .put("reason", rollout.reason())
        .build();
  }
}
