package dev.swarmsim.simulator.lessons.play;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.lessons.LessonStep;
import dev.swarmsim.simulator.lessons.experiment.ExperimentCache;
import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.evaluator.ConditionSubjects;
import dev.swarmsim.simulator.scenario.expression.WorkloadName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Plays a lesson without a learner, once for each combination of choices, and collects where the
 * file and the simulation disagree. A world cannot be copied, so each combination starts again.
 */
public final class LessonRehearsal {
  /** Observes the play of one combination. */
  public interface Listener {
    /** Called when the swarm has formed, before the setup. */
    default void opened(WorldStage stage) {}

    /** Called when a step waits for its first move, or runs by itself. */
    default void entered(LessonPlay play, DiagramRecorder drawing) {}

    /** Called when a step has its result. */
    default void decided(LessonPlay play, DiagramRecorder drawing) {}
  }

  private final Lesson lesson;
  private final long seed;
  private final BooleanSupplier interrupted;
  private final ExperimentCache cache = new ExperimentCache();

  /** The options that have come true in any play. */
  private final Set<LessonStep.Option> cameTrue = new HashSet<>();

  private final Set<String> warnings = new TreeSet<>();

  /**
   * @param interrupted polled before each step; true ends the work with a {@link
   *     CancellationException}
   */
  public LessonRehearsal(Lesson lesson, long seed, BooleanSupplier interrupted) {
    this.interrupted = interrupted;
    this.lesson = lesson;
    this.seed = seed;
  }

  /** Returns the lesson that is played. */
  public Lesson lesson() {
    return lesson;
  }

  /** Returns all combinations: for each step the index of its choice, or 0 if it has none. */
  public List<List<Integer>> paths() {
    List<List<Integer>> paths = List.of(List.of());
    for (LessonStep step : lesson.steps()) {
      paths =
          paths.stream()
              .flatMap(path ->
                  IntStream.range(0, Math.max(1, step.choices().size()))
                      .mapToObj(choice -> Stream.concat(path.stream(), Stream.of(choice)).toList()))
              .toList();
    }
    return paths;
  }

  /**
   * Plays all combinations twice: without pauses, and as on a live swarm, whose time passes while
   * the learner reads.
   *
   * @return the first problem of each line of the file
   */
  public List<LessonProblem> check() {
    var problems = new TreeMap<Integer, LessonProblem>();
    var services = new ConditionSubjects();
    var listener =
        new Listener() {
          @Override
          public void opened(WorldStage stage) {
            stage.watchedBy(services);
            stage.watchedBy(
                new Observer() {
                  @Override
                  public void logged(RunLogLine line) {
                    if (line.text().startsWith(WorkloadName.AMBIGUOUS)) {
                      warnings.add(line.text());
                    }
                  }
                });
          }
        };
    for (long readingNanos : new long[] {0, TimeUnit.SECONDS.toNanos(30)}) {
      for (List<Integer> path : paths()) {
        play(path, readingNanos, listener)
            .forEach(problem -> problems.putIfAbsent(problem.line(), problem));
      }
    }
    for (LessonStep step : lesson.steps()) {
      step.conditions()
          .flatMap(that -> services.missingIn(that).map(why -> that.text() + ": " + why).stream())
          .forEach(missing ->
              problems.putIfAbsent(step.line(), new LessonProblem(step.line(), missing)));
    }
    return List.copyOf(problems.values());
  }

  /** Returns the warnings about ambiguous names that {@link #check} has found. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** Returns the texts that no play so far has shown. Another seed may show them. */
  public List<LessonProblem> unshownTexts() {
    return lesson.steps().stream()
        .flatMap(step -> step.options().stream())
        .filter(option -> !option.why().isEmpty() && !cameTrue.contains(option))
        .map(option ->
            new LessonProblem(
                option.line(),
                "\"%s\" never came true, so its \"why\" is not shown; the reply to a wrong guess belongs under \"otherwise\""
                    .formatted(option.text())))
        .toList();
  }

  /**
   * Plays one combination.
   *
   * @param readingNanos the virtual time that passes after each result
   */
  public List<LessonProblem> play(List<Integer> path, long readingNanos, Listener listener) {
    WorldStage stage = WorldStage.open(lesson.scenario(), RunOptions.DEFAULT.withSeed(seed), 0);
    listener.opened(stage);
    var drawing = new DiagramRecorder(0);
    stage.watchedBy(drawing);
    var drawn = new DrawnState();
    var drawnBeside = new DrawnState();
    var play = new LessonPlay(lesson, stage, seed, cache);
    play.drawnBy(drawing);
    play.runSetupAlone();
    var problems = new ArrayList<LessonProblem>();
    var circumstances = new ArrayList<String>();
    if (readingNanos > 0) {
      circumstances.add("with " + Durations.format(readingNanos) + " of reading between the steps");
    }
    for (int choice : path) {
      if (interrupted.getAsBoolean()) {
        throw new CancellationException();
      }
      listener.entered(play, drawing);
      var found = new ArrayList<>(disagreements(play, drawing, drawn, drawnBeside));
      found.addAll(playStep(play, choice));
      found.addAll(disagreements(play, drawing, drawn, drawnBeside));
      play.result()
          .orElseThrow()
          .right()
          .ifPresent(index -> cameTrue.add(play.step().options().get(index)));
      listener.decided(play, drawing);
      play.chosen()
          .ifPresent(index ->
              circumstances.add(
                  "after the choice \"" + play.step().choices().get(index).text() + "\""));
      String suffix = circumstances.isEmpty() ? "" : " (" + String.join(", ", circumstances) + ")";
      found.forEach(
          problem -> problems.add(new LessonProblem(problem.line(), problem.message() + suffix)));
      stage.runFor(readingNanos);
      play.problemsSinceResult()
          .forEach(problem ->
              problems.add(new LessonProblem(problem.line(), problem.message() + suffix)));
      play.next();
    }
    return problems;
  }

  /** Compares what has been said since the last call with the drawing so far. */
  private static List<LessonProblem> disagreements(
      LessonPlay play, DiagramRecorder drawing, DrawnState drawn, DrawnState drawnBeside) {
    drawn.update(drawing);
    play.stages().swarmDrawing().ifPresent(drawnBeside::update);
    return play.drainRemarks().stream()
        .flatMap(remark ->
            new DrawingCheck(remark.beside() ? drawnBeside : drawn, remark).problem().stream())
        .toList();
  }

  private static List<LessonProblem> playStep(LessonPlay play, int choice) {
    boolean solved = false;
    while (play.result().isEmpty()) {
      switch (play.phase()) {
        case CHOOSE -> play.choose(choice);
        case GUESS -> play.guess(OptionalInt.empty());
        case TASK -> {
          solved = true;
          play.solve();
        }
        case RUNNING, RESULT, END -> play.settle();
      }
    }
    var problems = new ArrayList<>(play.result().orElseThrow().problems());
    if (play.step().task().isPresent() && !solved) {
      problems.addFirst(
          new LessonProblem(play.step().line(), "the goal already holds before the task is done"));
    }
    play.missedStop()
        .ifPresent(stop ->
            problems.add(
                new LessonProblem(
                    stop.beat().line(), "the step ends before the moment of this stop")));
    return problems;
  }
}
