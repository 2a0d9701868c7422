package dev.swarmsim.cli.testing.answers;

import dev.swarmsim.cli.input.ScenarioLink;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.runner.exercise.ExerciseMatch;
import dev.swarmsim.simulator.runner.verdict.ExerciseVerdict;
import dev.swarmsim.simulator.runner.verdict.RunVerdict;
import dev.swarmsim.simulator.runner.verdict.ScenarioRun;
import dev.swarmsim.simulator.scenario.Criterion;
import dev.swarmsim.simulator.scenario.Exercise;
import dev.swarmsim.simulator.scenario.Goal;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Marks one answer by replaying only its typed lines, in the teacher's own scenario. */
final class Marker {
  enum Result {
    PASSED,
    FAILED,
    /** The run has too many events, or a goal could not be judged. */
    UNDECIDED,
    /** There is no answer that could be played. */
    INVALID
  }

  /**
   * @param met the texts of the goals that are met; empty if they were not judged
   * @param remarks why it has not passed, and what else the teacher should know
   */
  record Mark(
      Result result,
      Optional<Exercise.Answer> answer,
      Optional<List<String>> met,
      List<String> remarks) {}

  /** Twice the events of an answer that lasts for a whole day on a small Kubernetes cluster. */
  static final long MAX_EVENTS = 5_000_000;

  private final ScenarioSpec scenario;
  private final Exercise exercise;
  private final ScenarioReader reader;
  private final long maxEvents;

  /**
   * @param maxEvents ends a run as undecided. It is no real time, so that a mark is the same on
   *     every machine
   */
  Marker(ScenarioSpec scenario, ScenarioReader reader, long maxEvents) {
    this.maxEvents = maxEvents;
    this.scenario = scenario;
    this.exercise = scenario.exercise().orElseThrow();
    this.reader = reader;
  }

  /**
   * @param interrupted ends the run early
   */
  Mark mark(AnswerFiles.HandedIn handedIn, BooleanSupplier interrupted) {
    ScenarioLink link;
    ScenarioSpec theirs;
    try {
      link = handedIn.link().get();
      theirs = reader.read("the link", link.scenario());
    } catch (IllegalArgumentException unreadable) {
      return invalid(unreadable.getMessage());
    } catch (ScenarioException wrong) {
      return invalid("its scenario is not valid: " + wrong.problems().getFirst().message());
    }
    Optional<Exercise.Answer> answer = theirs.exercise().flatMap(Exercise::answer);
    if (theirs.exercise().isEmpty()) {
      return invalid("it has no exercise, but the scenario " + theirs.name());
    }
    ExerciseMatch match = ExerciseMatch.of(theirs, scenario);
    if (match == ExerciseMatch.OTHER_START) {
      String why =
          theirs.name().equals(scenario.name())
              ? "it has another start than your exercise: another cluster, seed or steps"
              : "it belongs to another exercise, " + theirs.name();
      return new Mark(Result.FAILED, answer, Optional.empty(), List.of(why));
    } else if (answer.isEmpty()) {
      return invalid("it is the link to the exercise itself, without an answer");
    }
    try {
      return withRemark(match, play(answer.get(), link, match, interrupted));
    } catch (RuntimeException | OutOfMemoryError | StackOverflowError failure) {
      // One student's commands must not abort the marking of the other answers.
      return new Mark(
          Result.UNDECIDED,
          answer,
          Optional.empty(),
          List.of("its run ended with an error: " + failure));
    }
  }

  private static Mark invalid(String why) {
    return new Mark(Result.INVALID, Optional.empty(), Optional.empty(), List.of(why));
  }

  private static Mark withRemark(ExerciseMatch match, Mark mark) {
    boolean isExplained = match == ExerciseMatch.EARLIER_GOALS && mark.result() == Result.PASSED;
    if (match == ExerciseMatch.SAME || isExplained) {
      return mark;
    }
    var remarks = new ArrayList<>(mark.remarks());
    if (match == ExerciseMatch.EARLIER_GOALS) {
      remarks.add("the student saw the goals of swarmsim 0.5.0, which demanded less than yours");
      return new Mark(mark.result(), mark.answer(), mark.met(), remarks);
    }
    remarks.addFirst("it has other goals or rules than your exercise");
    return new Mark(Result.FAILED, mark.answer(), mark.met(), remarks);
  }

  private Mark play(
      Exercise.Answer answer, ScenarioLink link, ExerciseMatch match, BooleanSupplier interrupted) {
    ScenarioSpec answered = scenario.with(exercise.answeredBy(answer));
    ScenarioRun run =
        ScenarioRun.open(
            answered, RunOptions.DEFAULT.withWire(scenario.network().wireOfManyRuns()));
    EventQueue queue = run.stage().cluster().infrastructure().queue();
    Optional<String> hash = Optional.empty();
    do {
      if (hash.isEmpty() && run.stage().nextNanos() > answer.untilNanos()) {
        hash = Optional.of(run.stage().traceHash());
      }
      if (queue.executed() > maxEvents || interrupted.getAsBoolean()) {
        String why =
            "its run has too many events, and was stopped at %s; run its link alone to wait for it"
                .formatted(VirtualTimes.clock(run.stage().nowNanos()));
        return new Mark(Result.UNDECIDED, Optional.of(answer), Optional.empty(), List.of(why));
      }
    } while (run.step());

    RunVerdict verdict = RunVerdict.of(answered, run.end());
    var met = new ArrayList<String>();
    var remarks = new ArrayList<String>();
    List<Goal> goals = scenario.goals();
    for (RunVerdict.Entry entry : verdict.entries()) {
      Optional<Goal> goal =
          goals.stream()
              .filter(one -> ExerciseVerdict.title(one).equals(entry.check().name()))
              .findFirst();
      if (entry.passed()) {
        goal.ifPresent(one -> met.add(one.text()));
      } else if (goal.isPresent() || entry.failed()) {
        remarks.add(describe(entry, goal));
      }
    }
    if (link.hash().isPresent() && hash.isPresent() && !link.hash().equals(hash)) {
      String version = link.by().orElse("unknown");
      remarks.add(
          "this is not exactly the run that the student saw; the link was "
              + (match == ExerciseMatch.EARLIER_GOALS ? "made with" : "edited, or made with")
              + " another version ("
              + version
              + ")");
    }
    boolean passed = verdict.held() && met.size() == goals.size();
    Result other = verdict.word().equals("failed") ? Result.FAILED : Result.UNDECIDED;
    return new Mark(passed ? Result.PASSED : other, Optional.of(answer), Optional.of(met), remarks);
  }

  private static String describe(RunVerdict.Entry entry, Optional<Goal> goal) {
    if (!entry.failed()) {
      return "not judged: %s (%s)"
          .formatted(goal.orElseThrow().text(), entry.untested().orElse(""));
    }
    String time = VirtualTimes.clock(entry.check().timeNanos().orElseThrow());
    return goal.map(one ->
            (one.always() ? "lost at " + time : "not met")
                + ": "
                + one.text()
                + (one instanceof Criterion || entry.check().detail().isEmpty()
                    ? ""
                    : " (" + entry.check().detail() + ")"))
        .orElseGet(() ->
            "\"%s\" failed at %s: %s"
                .formatted(entry.check().name(), time, Prose.oneLine(entry.check().detail())));
  }
}
