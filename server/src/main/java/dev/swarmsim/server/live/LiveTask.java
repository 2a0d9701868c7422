package dev.swarmsim.server.live;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.base.time.Instants;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.evaluator.Scorecard;
import dev.swarmsim.simulator.run.steps.ExpectationWatch;
import dev.swarmsim.simulator.run.steps.Ledger;
import dev.swarmsim.simulator.run.steps.StepVerdict;
import dev.swarmsim.simulator.runner.exercise.ExercisePlay;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.Exercise;
import dev.swarmsim.simulator.scenario.Goal;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The goals of a live world's scenario with their current state: those of its exercise, or else its
 * expectations. Confined to the world's thread.
 */
public final class LiveTask {
  private final WorldStage stage;
  private final ScenarioSpec scenario;
  private final Ledger expectations = new Ledger();
  private final Optional<ExercisePlay> exercise;
  private Optional<ExpectationWatch> watch = Optional.empty();

  /** Schedules the steps of a stage. An exercise runs to its start here. */
  LiveTask(WorldStage stage) {
    this.stage = stage;
    this.scenario = stage.scenario();
    stage.scheduleScenario();
    if (scenario.exercise().isPresent()) {
      stage.runTo(Math.max(stage.nowNanos(), scenario.exercise().get().startNanos()));
    } else if (stage.beganNanos() == 0) {
      Instants instants = stage.cluster().infrastructure().queue().instants();
      watch =
          Optional.of(
              new ExpectationWatch(
                  stage.cluster(),
                  expectations,
                  scenario,
                  (nanos, action) -> instants.atEndOf(Math.max(nanos, stage.nowNanos()), action)));
    }
    this.exercise = scenario.exercise().map(task -> new ExercisePlay(stage, task));
  }

  public Optional<ExercisePlay> exercise() {
    return exercise;
  }

  /** Returns the state for {@code GET /task}. Its times are in microseconds. */
  public Map<String, Object> json() {
    JsonObject task = new JsonObject().put("name", scenario.name()).put("about", scenario.about());
    return exercise.map(play -> describe(play, task)).orElseGet(() -> describeClaims(task)).build();
  }

  private JsonObject describeClaims(JsonObject task) {
    var goals = new ArrayList<Object>();
    List<CheckResult> results = watch.map(ExpectationWatch::results).orElse(List.of());
    for (int i = 0; i < results.size(); i++) {
      CheckResult result = results.get(i);
      Claim claim = scenario.expect().claims().get(i);
      String state =
          switch (result.outcome()) {
            case HELD -> "met";
            case BROKEN -> "lost";
            case UNDECIDED -> expectations.open(i) ? "open" : "untested";
          };
      String values = expectations.open(i) ? claim.that().explain(stage.facts()) : result.detail();
      JsonObject goal = goal(result.name(), state, values);
      result.timeNanos().ifPresent(nanos -> goal.put("at", nanos / 1_000));
      goals.add(goal.build());
    }
    return task.put("goals", goals);
  }

  private JsonObject describe(ExercisePlay play, JsonObject task) {
    Exercise given = play.exercise();
    task.put("title", given.title())
        .put("goals", play.goals().standings().stream().map(LiveTask::goal).toList())
        .put("stays", given.staysNanos() / 1_000)
        .put("solved", play.isSolved())
        .put("lines", play.answer("", 0).lines().size())
        .put("hints", given.hints())
        .put("faults", given.faults())
        .put("gone", given.gone());
    play.goals().metForNanos().ifPresent(nanos -> task.put("metFor", nanos / 1_000));
    given
        .answer()
        .ifPresent(
            answer -> task.put("answer", Map.of("by", answer.by(), "hints", answer.hints())));
    if (!play.hidesCause()) {
      task.put("cause", given.cause())
          .put("steps", scenario.steps().stream().map(StepVerdict::title).toList());
    }
    return task;
  }

  private static Map<String, Object> goal(Scorecard.Standing standing) {
    String state = standing.met() ? "met" : standing.lostNanos().isPresent() ? "lost" : "open";
    JsonObject goal =
        goal(standing.goal().text(), state, standing.values())
            .put("always", standing.goal().always());
    // Explain only these two kinds. The command or condition of another goal could give the
    // repair away.
    if (!standing.met()
        && (standing.goal() instanceof Goal.Healthy || standing.goal() instanceof Goal.Keeps)) {
      goal.put("why", standing.values());
    }
    standing.lostNanos().ifPresent(nanos -> goal.put("at", nanos / 1_000));
    return goal.build();
  }

  private static JsonObject goal(String text, String state, String values) {
    return new JsonObject().put("text", text).put("state", state).put("values", values);
  }
}
