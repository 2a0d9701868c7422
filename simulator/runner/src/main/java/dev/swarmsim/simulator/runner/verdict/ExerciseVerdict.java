package dev.swarmsim.simulator.runner.verdict;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.CheckResult.Outcome;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.UntestedCheck;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.evaluator.ConditionSubjects;
import dev.swarmsim.simulator.run.evaluator.Scorecard;
import dev.swarmsim.simulator.run.steps.Ledger;
import dev.swarmsim.simulator.runner.exercise.ExercisePlay;
import dev.swarmsim.simulator.scenario.Criterion;
import dev.swarmsim.simulator.scenario.Exercise;
import dev.swarmsim.simulator.scenario.Goal;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges the answer to an exercise. Without one, it tests the exercise: its solution must solve it,
 * and waiting must not.
 */
public final class ExerciseVerdict {
  static final String NOT_BY_WAITING = "the exercise is not solved by waiting";

  private static final String GOAL = "goal: ";

  /** The pause before each line of a solution. */
  private static final long TYPING_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final WorldStage stage;
  private final Exercise exercise;
  private final Ledger ledger;
  private final EventQueue queue;
  private final List<Integer> numbers = new ArrayList<>();
  private Optional<ExercisePlay> play = Optional.empty();
  private List<Goal> metAtStart = List.of();
  private boolean handedIn;
  private boolean waited;

  ExerciseVerdict(WorldStage stage, Exercise exercise, Ledger ledger) {
    this.stage = stage;
    this.exercise = exercise;
    this.ledger = ledger;
    this.queue = stage.cluster().infrastructure().queue();
    stage.scenario().goals().forEach(goal -> numbers.add(ledger.enter(title(goal), goal.line())));
    queue.instants().atEndOf(exercise.startNanos(), this::start);
  }

  /** Returns the name of a goal's check. */
  public static String title(Goal goal) {
    return GOAL + Prose.oneLine(goal.text());
  }

  private void start() {
    play = Optional.of(new ExercisePlay(stage, exercise));
    metAtStart =
        play.get().goals().standings().stream()
            .filter(Scorecard.Standing::met)
            .map(Scorecard.Standing::goal)
            .toList();
    for (Goal goal : stage.scenario().goals()) {
      if (goal instanceof Goal.Reads reads && exercise.answer().isEmpty()) {
        for (String text : play.get().state().absentTexts(reads)) {
          ledger.warn(
              title(goal),
              "the output lacks \"%s\" at the start already; check that it could show that text"
                  .formatted(text));
        }
      }
    }
    for (String machine : exercise.gone()) {
      if (stage.cluster().infrastructure().machine(machine).powered()) {
        ledger.fail(
            ledger.enter(machine + " is gone", 0),
            stage.nowNanos(),
            "it has power at the start; crash it in a step");
      }
    }
    exercise
        .answer()
        .ifPresentOrElse(
            answer -> handIn(answer.untilNanos(), Exercise.WAIT_NANOS), () -> solve(0));
  }

  private void solve(int index) {
    if (index == exercise.solution().size()) {
      handIn(stage.nowNanos(), index == 0 ? 0 : Exercise.WAIT_NANOS);
      return;
    }
    Exercise.Line line = exercise.solution().get(index);
    queue
        .instants()
        .atEndOf(
            stage.nowNanos() + TYPING_NANOS,
            () -> {
              var _ =
                  play.orElseThrow()
                      .repeat(line.machine(), line.text())
                      .result()
                      .thenRun(() -> solve(index + 1));
            });
  }

  private void handIn(long atNanos, long waitNanos) {
    queue.instants().atEndOf(atNanos, () -> handedIn = true);
    queue.instants().atEndOf(atNanos + waitNanos, () -> waited = true);
  }

  /**
   * Returns whether the run can end. It continues after the hand-in, so that an early answer gets
   * the verdict that its student would see by waiting.
   */
  boolean isDecided() {
    if (!handedIn || queue.nextNanos() <= stage.nowNanos()) {
      return false;
    }
    Scorecard goals = play.orElseThrow().goals();
    return play.get().isSolved() || goals.isLost() || (waited && goals.metForNanos().isEmpty());
  }

  /** Decides the goals at the end of a complete run. */
  void close(ScenarioSpec scenario, ConditionSubjects subjects) {
    boolean tried = exercise.answer().isPresent() || !exercise.solution().isEmpty();
    List<Scorecard.Standing> standings = play.orElseThrow().goals().standings();
    boolean tooShort =
        standings.stream().allMatch(Scorecard.Standing::met) && !play.get().isSolved();
    for (int i = 0; i < standings.size(); i++) {
      List<String> errors = play.get().state().wrongExceptions(standings.get(i).goal());
      if (!errors.isEmpty() && exercise.answer().isEmpty()) {
        ledger.fail(numbers.get(i), stage.nowNanos(), String.join("; ", errors));
      } else if (!tried) {
        ledger.decide(
            numbers.get(i),
            Outcome.UNDECIDED,
            stage.nowNanos(),
            "nothing shows that it can be met; give the exercise a solution");
      } else if (tooShort) {
        String stays = Durations.format(exercise.staysNanos());
        ledger.fail(numbers.get(i), stage.nowNanos(), "the goals were not met for " + stays);
      } else {
        decide(numbers.get(i), standings.get(i), subjects);
      }
    }
    if (exercise.answer().isEmpty()) {
      testWaiting(scenario);
    }
  }

  private void decide(int number, Scorecard.Standing standing, ConditionSubjects subjects) {
    Goal goal = standing.goal();
    String detail =
        Stream.of(
                standing.values(),
                standing.met() && isGiven(goal) ? "it was met at the start already" : "")
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining("; "));
    ledger.decide(
        number,
        standing.met() ? Outcome.HELD : Outcome.BROKEN,
        standing.lostNanos().orElse(stage.nowNanos()),
        detail);
    if (goal instanceof Criterion criterion) {
      subjects
          .missingIn(criterion.condition())
          .ifPresent(why ->
              ledger.untested(number, stage.nowNanos(), UntestedCheck.Gap.SUBJECT, why, false));
    }
  }

  private boolean isGiven(Goal goal) {
    return !goal.always()
        && !(goal instanceof Goal.Keeps)
        && metAtStart.contains(goal)
        && exercise.answer().isEmpty();
  }

  private void testWaiting(ScenarioSpec scenario) {
    ScenarioRun idle =
        ScenarioRun.open(
            scenario.with(
                exercise.answeredBy(new Exercise.Answer("", 0, exercise.startNanos(), List.of()))),
            RunOptions.DEFAULT.withWire(scenario.network().wireOfManyRuns()));
    ExerciseVerdict other = idle.exercise().orElseThrow();
    while (!other.wasSolved() && idle.step()) {
      // Nothing is typed.
    }
    String time = VirtualTimes.clock(idle.stage().nowNanos());
    boolean solved = other.wasSolved();
    Optional<String> broken =
        idle.end().checks().stream()
            .filter(check -> check.outcome() == Outcome.BROKEN)
            .map(CheckResult::name)
            .filter(name -> !name.startsWith(GOAL))
            .findFirst();
    // Warn of a keeps goal that is lost without any command: a student who is slower than the
    // solution would be blamed for it.
    Optional<String> decayed =
        other.play.stream()
            .flatMap(idling -> idling.goals().standings().stream())
            .filter(one ->
                one.goal() instanceof Goal.Keeps && !one.met() && metAtStart.contains(one.goal()))
            .map(Scorecard.Standing::values)
            .findFirst();
    decayed.ifPresent(loss ->
        ledger.warn(
            "keeps",
            "without any command, %s; except that, unless the student must prevent it"
                .formatted(loss)));
    String result =
        solved
            ? "it is solved"
            : broken.map(name -> "\"" + name + "\" has failed").orElse("it is still not solved");
    ledger.decide(
        ledger.enter(NOT_BY_WAITING, 0),
        solved || broken.isPresent() ? Outcome.BROKEN : Outcome.HELD,
        stage.nowNanos(),
        "without any command, %s at %s".formatted(result, time));
  }

  /** Returns the running exercise; empty before its start. */
  Optional<ExercisePlay> play() {
    return play;
  }

  private boolean wasSolved() {
    return play.isPresent() && play.get().wasSolved();
  }
}
