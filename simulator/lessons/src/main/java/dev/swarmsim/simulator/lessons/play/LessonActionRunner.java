package dev.swarmsim.simulator.lessons.play;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.lessons.LessonAction;
import dev.swarmsim.simulator.lessons.experiment.Experiment;
import dev.swarmsim.simulator.lessons.experiment.ExperimentResult;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.evaluator.ClaimWatch;
import dev.swarmsim.simulator.run.stage.StageCommands;
import dev.swarmsim.simulator.run.steps.StepSequence;
import dev.swarmsim.simulator.run.terminal.ClusterTerminal;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.expression.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs a lesson's actions as events of the world, and collects their evidence and problems. */
final class LessonActionRunner {
  /** A lesson continues only at such ticks. They pace the lesson, and are no part of the model. */
  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final WorldStage stage;
  private final ScenarioFiles files;
  private final LessonStages stages;
  private final Side main;
  private final Optional<Side> swarm;
  private final Function<Experiment, ExperimentResult> experiments;
  private final Consumer<LessonProblem> problems;
  private final List<Evidence.Timed> evidence = new ArrayList<>();
  private final Map<String, String> savedOutputs = new TreeMap<>();
  private String activity = "";
  private long waitedNanos;

  /** What runs steps on one stage, and records their evidence. */
  private record Side(
      boolean beside, StageCommands commands, StepSequence steps, EvidenceRecorder recorder) {
    static Side of(boolean beside, WorldStage stage, ScenarioFiles files) {
      StageCommands commands = stage.commands(files);
      return new Side(
          beside,
          commands,
          new StepSequence(commands.stepContext()),
          EvidenceRecorder.attachedTo(stage));
    }
  }

  LessonActionRunner(
      LessonStages stages,
      ScenarioFiles files,
      Function<Experiment, ExperimentResult> experiments,
      Consumer<LessonProblem> problems) {
    this.stages = stages;
    this.stage = stages.main();
    this.files = files;
    this.main = Side.of(false, stage, files);
    this.swarm = stages.swarm().map(other -> Side.of(true, other, files));
    this.experiments = experiments;
    this.problems = problems;
  }

  /** Runs actions in order, then a callback. An action that fails does not stop the rest. */
  void run(List<LessonAction> actions, Runnable done) {
    if (actions.isEmpty()) {
      activity = "";
      done.run();
      return;
    }
    run(actions.getFirst(), main, () -> run(actions.subList(1, actions.size()), done));
  }

  private void run(LessonAction action, Side side, Runnable rest) {
    switch (action) {
      case LessonAction.Beside(LessonAction inner) -> run(inner, swarm.orElseThrow(), rest);
      case LessonAction.Run(Step step) -> step(spelledOut(step), 0, rest);
      case LessonAction.Retry(Step step) ->
          step(spelledOut(step), stage.nowNanos() + LessonAction.MAX_NANOS, rest);
      case LessonAction.Edit edit -> edit(edit, rest);
      case LessonAction.Wait(long nanos) -> {
        activity = "Waiting " + Durations.format(nanos);
        main.steps().after(nanos, rest);
      }
      case LessonAction.Until until -> until(until, side, rest);
      case LessonAction.PrintFile file -> {
        read(file).ifPresent(this::show);
        rest.run();
      }
      case LessonAction.Measure(Experiment experiment) -> {
        show(new Evidence.Chart(experiment, experiments.apply(experiment)));
        rest.run();
      }
      case LessonAction.Show view -> {
        show(side.recorder().show(view));
        rest.run();
      }
    }
  }

  /** Advances the stage until a step has run, and returns its evidence instead of keeping it. */
  List<Evidence> runAside(Step step) {
    int known = evidence.size();
    run(List.of(new LessonAction.Run(step)), () -> {});
    while (evidence.size() == known) {
      stage.runTo(stage.nextNanos());
    }
    List<Evidence> shown = evidence.stream().skip(known).map(Evidence.Timed::evidence).toList();
    evidence.subList(known, evidence.size()).clear();
    return shown;
  }

  /** Returns an inline file; empty, with a problem, if there is none of that name. */
  Optional<Evidence> read(LessonAction.PrintFile file) {
    Optional<String> text = files.read(file.path());
    if (text.isEmpty()) {
      problems.accept(
          new LessonProblem(file.line(), "there is no \"" + file.path() + "\" under \"files\""));
    }
    return text.map(
        all -> new Evidence.Command("", "cat " + file.path(), all.lines().toList(), false));
  }

  private void show(Evidence shown) {
    evidence.add(new Evidence.Timed(stage.nowNanos(), shown));
  }

  /** Replaces a shell's line that is only a saved output, such as a printed command, with that. */
  Step spelledOut(Step step) {
    if (step.action() instanceof Action.Command command && command.isShell()) {
      String saved = savedOutputs.get(command.command().strip());
      return saved == null ? step : step.doing(command.with(command.on(), saved));
    }
    return step;
  }

  /** Returns the commands and edits among some actions, as a learner would do them. */
  List<Evidence> outline(List<LessonAction> actions) {
    var shown = new ArrayList<Evidence>();
    for (LessonAction action : actions) {
      if (action instanceof LessonAction.Edit edit) {
        shown.add(new Evidence.Edit(edit.node(), edit.path(), FileEdit.outline(edit)));
      } else if (action instanceof LessonAction.Run(Step step)
          && spelledOut(step).action() instanceof Action.Command command) {
        String node = command.on() instanceof Target.Node(String name) ? name : "";
        shown.add(new Evidence.Command(node, EvidenceRecorder.typed(command), List.of(), false));
      }
    }
    return shown;
  }

  /** Reads the file, opens it with vi, and saves the changed text. */
  private void edit(LessonAction.Edit edit, Runnable done) {
    Consumer<String> fail =
        why -> {
          problems.accept(new LessonProblem(edit.line(), "edit " + edit.path() + ": " + why));
          done.run();
        };
    if (!stage.names().contains(edit.node())) {
      fail.accept("there is no machine " + edit.node());
      return;
    }
    ClusterTerminal shell = main.commands().terminal();
    String path = DockerCommandLine.quote(edit.path());
    CompletableFuture<CommandClient.Result> read = shell.run(edit.node(), "cat " + path);
    when(
        read::isDone,
        () -> {
          Optional<FileEdit> changed = FileEdit.of(edit, read.join().stdout());
          if (read.join().exitCode() != 0) {
            fail.accept(read.join().stderr().strip());
          } else if (changed.isEmpty()) {
            fail.accept("no line begins with \"" + edit.start() + "\"");
          } else {
            save(edit, changed.get(), done);
          }
        });
  }

  private void save(LessonAction.Edit edit, FileEdit changed, Runnable done) {
    ClusterTerminal shell = main.commands().terminal();
    String line = "vi " + DockerCommandLine.quote(edit.path());
    Action open = Action.Command.of(shell.name(), new Target.Node(edit.node()), line);
    step(
        new Step(Optional.empty(), 0, open, Optional.empty(), edit.line()),
        0,
        () -> {
          if (evidence.getLast().evidence() instanceof Evidence.Command vi && !vi.failed()) {
            evidence.removeLast();
            show(new Evidence.Edit(edit.node(), edit.path(), changed.excerpt()));
          }
          done.run();
        });
    Runnable write =
        () -> {
          if (shell.isEditing()) {
            var _ = shell.run(edit.node(), ":wq\n" + changed.text());
          }
        };
    main.steps().after(0, () -> when(() -> shell.isEditing() || main.steps().ended(), write));
  }

  /**
   * Runs a step on its side, and records its evidence.
   *
   * @param retryUntilNanos the virtual time until which a failure leads to another try
   */
  private void step(Step written, long retryUntilNanos, Runnable done) {
    boolean beside =
        swarm.isPresent()
            && written.action() instanceof Action.Command command
            && command.isDocker();
    Step step = beside ? stages.of(true).renamed(written) : written;
    Side side = beside ? swarm.get() : main;
    StepSequence steps = side.steps();
    EvidenceRecorder recorder = side.recorder();
    stages.catchUp();
    activity = "Running " + step.action();
    recorder.beginCommand();
    steps.start(step);
    Runnable record =
        () -> {
          Optional<String> error =
              steps.ended()
                  ? steps.error()
                  : Optional.of("still running after " + Durations.format(LessonAction.MAX_NANOS));
          if (error.isPresent() && stage.nowNanos() + RETRY_NANOS < retryUntilNanos) {
            main.steps().after(RETRY_NANOS, () -> step(written, retryUntilNanos, done));
            return;
          }
          error.ifPresent(
              text -> problems.accept(new LessonProblem(step.line(), step.action() + ": " + text)));
          evidence.add(recorder.command(step.action(), error));
          noteSavedOutput(step, evidence.getLast().evidence().lines());
          done.run();
        };
    main.steps().after(0, () -> when(orTimeout(steps::ended), record));
  }

  private void noteSavedOutput(Step step, List<String> lines) {
    if (step.action() instanceof Action.Command command && command.as().isPresent()) {
      String reference = "${" + command.as().get() + "}";
      savedOutputs.compute(reference, (_, _) -> lines.size() == 1 ? lines.getFirst() : null);
    }
  }

  private void until(LessonAction.Until until, Side side, Runnable done) {
    Condition condition = until.condition();
    activity = "Waiting for the cluster";
    long startNanos = stage.nowNanos();
    ClaimWatch watch = ClaimWatch.until(stages.of(side.beside()).cluster(), condition);
    when(
        orTimeout(() -> {
          stages.catchUp();
          return watch.isDecided();
        }),
        () -> {
          waitedNanos = stage.nowNanos() - startNanos;
          CheckResult result = watch.end();
          if (result.outcome() != CheckResult.Outcome.HELD) {
            problems.accept(
                new LessonProblem(
                    until.line(),
                    "not true within %s: %s"
                        .formatted(Durations.format(LessonAction.MAX_NANOS), result.detail())));
          } else if (waitedNanos < until.minNanos() || waitedNanos > until.maxNanos()) {
            problems.accept(
                new LessonProblem(
                    until.line(),
                    "%s took %s, not %s..%s"
                        .formatted(
                            condition.text(),
                            Durations.format(waitedNanos),
                            Durations.format(until.minNanos()),
                            Durations.format(until.maxNanos()))));
          }
          done.run();
        });
  }

  private BooleanSupplier orTimeout(BooleanSupplier test) {
    long deadlineNanos = stage.nowNanos() + LessonAction.MAX_NANOS;
    return () -> test.getAsBoolean() || stage.nowNanos() >= deadlineNanos;
  }

  /** Runs a callback as soon as a test succeeds. */
  void when(BooleanSupplier test, Runnable callback) {
    if (test.getAsBoolean()) {
      callback.run();
    } else {
      main.steps().after(TICK_NANOS, () -> when(test, callback));
    }
  }

  /** Discards the evidence so far. */
  void clear() {
    evidence.clear();
    main.recorder().clear();
    swarm.ifPresent(side -> side.recorder().clear());
  }

  List<Evidence.Timed> evidence() {
    return List.copyOf(evidence);
  }

  String activity() {
    return activity;
  }

  /** Returns how long the latest {@code until} took. */
  long waitedNanos() {
    return waitedNanos;
  }
}
