package dev.swarmsim.simulator.lesson.play;

import dev.swarmsim.simulator.lesson.Lesson;
import dev.swarmsim.simulator.lesson.LessonAction;
import dev.swarmsim.simulator.lesson.LessonStep;
import dev.swarmsim.simulator.lesson.experiment.ExperimentCache;
import dev.swarmsim.simulator.run.ServiceNames;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.text.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.TreeMap;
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
    default void entered() {}

    /** Called when a step has its result. */
    default void decided(LessonPlay play) {}
  }

  private final Lesson lesson;
  private final long seed;
  private final BooleanSupplier interrupted;
  private final ExperimentCache cache = new ExperimentCache();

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
              .flatMap(
                  path ->
                      IntStream.range(0, Math.max(1, step.choices().size()))
                          .mapToObj(
                              choice -> Stream.concat(path.stream(), Stream.of(choice)).toList()))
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
    var services = new ServiceNames(lesson.scenario().cluster());
    var listener =
        new Listener() {
          @Override
          public void opened(WorldStage stage) {
            stage.watchedBy(services);
          }
        };
    for (long readingNanos : new long[] {0, TimeUnit.SECONDS.toNanos(30)}) {
      for (List<Integer> path : paths()) {
        play(path, readingNanos, listener)
            .forEach(problem -> problems.putIfAbsent(problem.line(), problem));
      }
    }
    for (LessonStep step : lesson.steps()) {
      conditions(step)
          .flatMap(that -> services.missingIn(that).stream())
          .forEach(
              missing ->
                  problems.putIfAbsent(step.line(), new LessonProblem(step.line(), missing)));
    }
    return List.copyOf(problems.values());
  }

  private static Stream<Condition> conditions(LessonStep step) {
    Stream<Condition> awaited =
        Stream.of(
                step.choices().stream().map(LessonStep.Choice::actions),
                step.task().stream().map(LessonStep.Task::solution),
                Stream.of(step.then()))
            .flatMap(lists -> lists.flatMap(List::stream))
            .filter(LessonAction.Until.class::isInstance)
            .map(until -> ((LessonAction.Until) until).condition());
    return Stream.of(
            awaited,
            step.task().flatMap(LessonStep.Task::goal).stream(),
            step.options().stream().flatMap(option -> option.condition().stream()))
        .flatMap(all -> all);
  }

  /**
   * Plays one combination.
   *
   * @param readingNanos the virtual time that passes after each result
   */
  public List<LessonProblem> play(List<Integer> path, long readingNanos, Listener listener) {
    WorldStage stage = WorldStage.open(lesson.scenario(), seed);
    listener.opened(stage);
    LessonPlay play = LessonPlay.alone(lesson, stage, seed, cache);
    var problems = new ArrayList<LessonProblem>();
    var circumstances = new ArrayList<String>();
    if (readingNanos > 0) {
      circumstances.add("with " + Durations.format(readingNanos) + " of reading between the steps");
    }
    for (int choice : path) {
      if (interrupted.getAsBoolean()) {
        throw new CancellationException();
      }
      listener.entered();
      List<LessonProblem> found = playStep(play, choice);
      listener.decided(play);
      play.chosen()
          .ifPresent(
              index ->
                  circumstances.add(
                      "after the choice \"" + play.step().choices().get(index).text() + "\""));
      String suffix = circumstances.isEmpty() ? "" : " (" + String.join(", ", circumstances) + ")";
      found.forEach(
          problem -> problems.add(new LessonProblem(problem.line(), problem.message() + suffix)));
      stage.runFor(readingNanos);
      play.problemsSinceResult()
          .forEach(
              problem ->
                  problems.add(new LessonProblem(problem.line(), problem.message() + suffix)));
      play.next();
    }
    return problems;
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
    return problems;
  }
}
