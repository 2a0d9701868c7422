package dev.swarmsim.simulator.lessons.page;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.terminal.TerminalLine;
import dev.swarmsim.simulator.runner.generate.ScenarioGenerator;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.Exercise;
import dev.swarmsim.simulator.scenario.Goal;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Records the previews of clusters that the site shows without running the simulator. */
final class Previews {
  private static final long COMMAND_NANOS = TimeUnit.MINUTES.toNanos(2);

  private Previews() {}

  /** Returns a cluster's picture at a time, as {@code site/preview.js} reads it. */
  static JsonObject picture(ScenarioSpec scenario, long atNanos) {
    WorldStage stage = open(scenario);
    var recorder = new DiagramRecorder(0);
    stage.watchedBy(recorder);
    runTo(stage, atNanos);
    recorder.forgetPast();
    return new JsonObject().put("recording", recorder.after(0).build());
  }

  /** Returns the picture at an exercise's start, with its task. */
  static Map<String, Object> exercise(ScenarioSpec scenario) {
    Exercise exercise = scenario.exercise().orElseThrow();
    JsonObject task =
        new JsonObject()
            .put("name", scenario.name())
            .put("title", exercise.title())
            .put("about", scenario.about())
            .put("goals", scenario.goals().stream().map(Goal::text).toList())
            .put("faults", exercise.faults())
            .put("gone", exercise.gone());
    return picture(scenario, exercise.startNanos()).put("task", task.build()).build();
  }

  /** Returns the terminal after a first look at an exercise's nodes, for the front page. */
  static Map<String, Object> terminal(ScenarioSpec scenario) {
    WorldStage stage = open(scenario);
    runTo(stage, scenario.exercise().orElseThrow().startNanos());
    String machine =
        stage.names().stream().filter(stage::runs).findFirst().orElse(stage.names().getFirst());
    String command =
        scenario.orchestrator().has(Capability.KUBERNETES_API)
            ? "kubectl get nodes"
            : "docker node ls";
    var result = stage.commands().type(machine, command, TerminalLine.Listener.NONE).result();
    return new JsonObject()
        .put("name", scenario.name())
        .put("about", scenario.about())
        .put("machine", machine)
        .put("command", command)
        .put("output", stage.await(result, COMMAND_NANOS) ? result.join().output() : "")
        .build();
  }

  private static WorldStage open(ScenarioSpec file) {
    return WorldStage.open(ScenarioGenerator.concrete(file, file.seed()), RunOptions.DEFAULT, 0);
  }

  private static void runTo(WorldStage stage, long nanos) {
    stage.scheduleScenario();
    stage.runTo(Math.max(stage.nowNanos(), nanos));
  }
}
