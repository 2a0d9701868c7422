package dev.swarmsim.simulator.runner.verdict;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.evaluator.Scorecard;
import dev.swarmsim.simulator.run.steps.Ledger;
import dev.swarmsim.simulator.runner.exercise.ExercisePlay;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.Exercise;
import dev.swarmsim.simulator.scenario.Goal;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tests the goals of an exercise: its solution, followed by one {@link RepairDamage}, must not
 * count as solved.
 *
 * @param trials one for each damage; none if the exercise does not stay solved after its solution
 */
public record ExerciseAttack(List<Trial> trials) {
  /** The time from a damage to the hand-in: long enough for Kubernetes to notice a silent node. */
  private static final long EFFECT_NANOS = TimeUnit.SECONDS.toNanos(90);

  /** How a trial has ended. */
  public enum Result {
    /** The exercise is no longer solved. */
    NOTICED,
    /** The exercise counts as solved in spite of the damage. */
    MISSED,
    /**
     * It counts as solved, but the cluster has rejected the line, as for a secret that is in use.
     */
    IMPOSSIBLE
  }

  /**
   * One damage with its result.
   *
   * @param reason the goal that has noticed the damage, or the error of its line; else empty
   */
  public record Trial(RepairDamage damage, Result result, String reason) {}

  /**
   * Returns whether a scenario is an exercise as its author runs it: with a solution, and no
   * answer.
   */
  public static boolean appliesTo(ScenarioSpec scenario) {
    return scenario
        .exercise()
        .filter(task -> task.answer().isEmpty() && !task.solution().isEmpty())
        .isPresent();
  }

  /**
   * Runs the solution, and returns a task for each trial. The tasks share nothing, so a caller may
   * run them on several threads.
   */
  public static List<Supplier<Trial>> plan(ScenarioSpec scenario, RunOptions given) {
    RunOptions options = given.withWire(scenario.network().wireOfManyRuns());
    ScenarioRun solving = ScenarioRun.open(scenario, options);
    Optional<ExercisePlay> solved = solve(solving);
    if (solved.isEmpty()) {
      return List.of();
    }
    SimCluster cluster = solving.stage().cluster();
    Exercise.Answer solution = solved.get().answer("", 0);
    String machine = cluster.facts().leader().orElse(cluster.view().names().getFirst());
    if (attempt(scenario, options, solution, machine, new RepairDamage("", "true")).result()
        == Result.NOTICED) {
      // Even a harmless line leaves it unsolved, so every damage would seem to be noticed.
      return List.of();
    }
    return RepairDamage.allFor(cluster, solved.get().state()).stream()
        .<Supplier<Trial>>map(damage -> () -> attempt(scenario, options, solution, machine, damage))
        .toList();
  }

  /** Runs all trials on the caller's thread. */
  public static ExerciseAttack of(ScenarioSpec scenario) {
    return new ExerciseAttack(
        plan(scenario, RunOptions.DEFAULT).stream().map(Supplier::get).toList());
  }

  /** Runs an exercise until it is judged, and returns it if it is solved then. */
  private static Optional<ExercisePlay> solve(ScenarioRun run) {
    while (run.step()) {
      // Events schedule their successors.
    }
    return run.exercise().flatMap(ExerciseVerdict::play).filter(ExercisePlay::isSolved);
  }

  private static Trial attempt(
      ScenarioSpec scenario,
      RunOptions options,
      Exercise.Answer solution,
      String machine,
      RepairDamage damage) {
    long atNanos = solution.untilNanos() + TimeUnit.SECONDS.toNanos(1);
    var lines = new ArrayList<>(solution.lines());
    lines.add(new Exercise.Line(atNanos, machine, damage.line()));
    var answer = new Exercise.Answer("", 0, atNanos + EFFECT_NANOS, lines);
    var ends = new ArrayList<CommandEnd>();
    var observer =
        new Observer() {
          @Override
          public void commandEnded(CommandEnd end) {
            if (end.startNanos() == atNanos) {
              ends.add(end);
            }
          }
        };
    ScenarioSpec damaged = scenario.with(scenario.exercise().orElseThrow().answeredBy(answer));
    ScenarioRun run = ScenarioRun.open(damaged, options.watchedBy(observer));
    while (run.stage().nowNanos() < answer.untilNanos() && run.step()) {
      // The damage takes effect.
    }
    if (scenario.orchestrator().has(Capability.QUIET_TIME)) {
      // Most damages last, and the cluster is then quiet for the whole wait.
      run.stage().cluster().skipUntil(answer.untilNanos() + Exercise.WAIT_NANOS, _ -> {});
    }
    if (hasLoss(run) || solve(run).isEmpty()) {
      String reason =
          unmet(run)
              .map(one -> (one.goal().text() + ": " + one.values()).strip())
              .findFirst()
              .orElse("");
      return new Trial(damage, Result.NOTICED, reason);
    }
    if (ends.stream().anyMatch(end -> end.exitCode() == 0)) {
      return new Trial(damage, Result.MISSED, "");
    }
    String error =
        ends.isEmpty()
            ? "it does not end"
            : ends.getLast().output().strip().replaceFirst("(?s).*\n", "");
    return new Trial(damage, Result.IMPOSSIBLE, error);
  }

  private static Stream<Scorecard.Standing> unmet(ScenarioRun run) {
    return run.exercise().flatMap(ExerciseVerdict::play).stream()
        .flatMap(play -> play.goals().standings().stream())
        .filter(standing -> !standing.met());
  }

  /**
   * Returns whether a {@code keeps} goal is unmet. The trial ends then: waiting could meet the goal
   * again only by undoing the damage, which would prove nothing.
   */
  private static boolean hasLoss(ScenarioRun run) {
    return unmet(run).anyMatch(standing -> standing.goal() instanceof Goal.Keeps);
  }

  /** Returns the descriptions of the damages whose trials had a given result. */
  public List<String> descriptions(Result result) {
    return trials.stream()
        .filter(trial -> trial.result() == result)
        .map(trial -> trial.damage().description())
        .toList();
  }

  /** Returns a warning for each damage that counts as solved. */
  public List<String> warnings() {
    if (trials.isEmpty()) {
      return List.of(
          Ledger.WARNING
              + "no damage was tried, because the exercise does not stay solved after its"
              + " solution");
    }
    return descriptions(Result.MISSED).stream()
        .map(damage -> Ledger.WARNING + "it still counts as solved if " + damage)
        .toList();
  }

  /**
   * Returns the lines of a summary.
   *
   * @param verbose whether to list each trial with its line
   */
  public List<String> report(List<Goal> goals, boolean verbose) {
    if (trials.isEmpty()) {
      return List.of();
    }
    var lines = new ArrayList<String>();
    for (Trial trial : trials) {
      if (verbose) {
        lines.add(
            "  %-10s  %s".formatted(Prose.word(trial.result()), trial.damage().description()));
        Stream.of("$ " + trial.damage().line(), trial.reason())
            .filter(text -> !text.isEmpty())
            .forEach(text -> lines.add(" ".repeat(14) + text));
      } else if (trial.result() == Result.IMPOSSIBLE) {
        lines.add(
            "  not possible here: %s (%s)".formatted(trial.damage().description(), trial.reason()));
      }
    }
    int noticed = descriptions(Result.NOTICED).size();
    int missed = descriptions(Result.MISSED).size();
    boolean hasBoth =
        goals.stream().anyMatch(Goal.Healthy.class::isInstance)
            && goals.stream().anyMatch(Goal.Keeps.class::isInstance);
    lines.add(
        "the goals notice %s of %s".formatted(noticed, Prose.count(noticed + missed, "damage"))
            + (missed == 0 || hasBoth
                ? ""
                : "; the goals \"ends: healthy\" and \"keeps: all\" notice most others"));
    return List.copyOf(lines);
  }
}
