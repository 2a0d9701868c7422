package dev.swarmsim.simulator.runner.exercise;

import dev.swarmsim.simulator.scenario.Criterion;
import dev.swarmsim.simulator.scenario.Exercise;
import dev.swarmsim.simulator.scenario.Goal;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** How the exercise in a student's link relates to the teacher's. Their wording may differ. */
public enum ExerciseMatch {
  SAME,
  /** It is a shipped exercise with the goals that an earlier release gave it. */
  EARLIER_GOALS,
  /** It has other goals, or allows other faults. */
  OTHER_RULES,
  /** It has another cluster, seed, step or start time. */
  OTHER_START;

  /**
   * The {@link #digest} of each exercise of 0.5.0. Answers to those exercises are graded by the
   * current goals.
   */
  private static final Map<String, Integer> RELEASED =
      Map.of(
          "repair-after-the-power-cut",
          -432562117,
          "repair-dead-managers-count",
          555391295,
          "repair-k8s-after-an-edit",
          64065684,
          "repair-k8s-dead-member",
          -1475685672,
          "repair-k8s-from-snapshot",
          -1251465660,
          "repair-k8s-lost-quorum",
          435954758,
          "repair-lost-managers",
          -375826188,
          "repair-swarm-from-backup",
          -418364526);

  /** Compares two scenarios that have exercises. */
  public static ExerciseMatch of(ScenarioSpec theirs, ScenarioSpec ours) {
    if (!start(theirs).equals(start(ours))) {
      return OTHER_START;
    } else if (!rules(theirs).equals(rules(ours))) {
      return OTHER_RULES;
    } else if (demands(theirs).equals(demands(ours))) {
      return SAME;
    }
    return Integer.valueOf(digest(theirs)).equals(RELEASED.get(ours.name()))
        ? EARLIER_GOALS
        : OTHER_RULES;
  }

  /** Returns the part of a file that decides the start, in a canonical form. */
  private static List<Object> start(ScenarioSpec file) {
    ScenarioSpec steps =
        ScenarioSpec.on(file.cluster(), "start")
            .seed(file.seed())
            .settings(file.settings())
            .network(file.network())
            .disk(file.disk())
            .clocks(file.clocks())
            .containers(file.containers())
            .files(file.files())
            .steps(file.steps())
            .build();
    return List.of(ScenarioWriter.write(steps), file.exercise().orElseThrow().startNanos());
  }

  private static List<Object> rules(ScenarioSpec file) {
    Exercise exercise = file.exercise().orElseThrow();
    return List.of(exercise.staysNanos(), exercise.faults(), exercise.gone());
  }

  private static List<List<Object>> demands(ScenarioSpec file) {
    return file.goals().stream().map(Goal::demand).toList();
  }

  /** Hashes the goals as lines of their key and their condition. */
  private static int digest(ScenarioSpec file) {
    return file.goals().stream()
        .map(goal ->
            goal instanceof Criterion one
                ? (one.always() ? "always: " : "if: ") + one.condition().text()
                : "")
        .collect(Collectors.joining("\n"))
        .hashCode();
  }
}
