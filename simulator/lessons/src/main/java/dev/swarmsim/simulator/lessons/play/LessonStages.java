package dev.swarmsim.simulator.lessons.play;

import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.Step;
import java.util.List;
import java.util.Optional;

/**
 * The cluster that a lesson plays on, and in a lesson about both orchestrators the swarm beside it.
 * That swarm has the same machines and the same clock. It gets each fault, except those of one
 * process, and the lesson's docker commands.
 */
public final class LessonStages {
  private final WorldStage main;
  private final Optional<WorldStage> swarm;
  private final Optional<DiagramRecorder> swarmDrawing;

  LessonStages(Lesson lesson, WorldStage main, long seed) {
    this.main = main;
    this.swarm =
        Optional.of(lesson.scenario())
            .filter(_ -> lesson.both())
            .map(scenario ->
                WorldStage.open(
                    scenario.runBy(OrchestratorProfile.SWARM),
                    RunOptions.DEFAULT.withSeed(seed),
                    main.beganNanos()));
    this.swarmDrawing = swarm.map(_ -> new DiagramRecorder(main.beganNanos()));
    swarm.ifPresent(stage -> {
      stage.watchedBy(swarmDrawing.orElseThrow());
      main.afterEachEvent(this::catchUp);
      main.watchedBy(
          new Observer() {
            @Override
            public void faultBegan(FaultBegan began) {
              repeat(began, stage);
            }
          });
    });
  }

  /** Advances the swarm to the time of the lesson's cluster. */
  void catchUp() {
    swarm
        .filter(stage -> stage.nowNanos() <= main.nowNanos())
        .ifPresent(stage -> stage.runTo(main.nowNanos()));
  }

  private void repeat(FaultBegan began, WorldStage stage) {
    Action action = began.action();
    if (action instanceof Fault
        && !(action instanceof NodeFault.WithProcess fault && fault.only().isPresent())) {
      catchUp();
      var step =
          new Step(
              Optional.of(began.id()),
              main.nowNanos() - main.beganNanos(),
              action,
              began.forNanos(),
              0);
      stage.schedule(List.of(step));
    }
  }

  /** Returns the lesson's own cluster. */
  public WorldStage main() {
    return main;
  }

  /** Returns the swarm beside it, at the same time; empty unless the lesson is about both. */
  public Optional<WorldStage> swarm() {
    catchUp();
    return swarm;
  }

  /** Returns the recording of the swarm beside it. */
  public Optional<DiagramRecorder> swarmDrawing() {
    catchUp();
    return swarmDrawing;
  }

  /** Returns the swarm beside the lesson's cluster, or else that cluster. */
  WorldStage of(boolean beside) {
    return beside ? swarm().orElseThrow() : main;
  }
}
