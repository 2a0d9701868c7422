package dev.swarmsim.simulator.lesson.play;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.check.Violation;
import dev.swarmsim.simulator.lesson.Lesson;
import dev.swarmsim.simulator.lesson.LessonLibrary;
import dev.swarmsim.simulator.lesson.LessonReader;
import dev.swarmsim.simulator.lesson.experiment.ExperimentCache;
import dev.swarmsim.simulator.run.PlantedViolation;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LessonPlayTest {
  private static final long SECOND = 1_000_000_000;
  private static final String TWO_OF_THREE =
      """
      ask: Quorum?, options: [{text: y, if: writable}, {text: n, if: not writable}],
        task: Crash two., do: {crash: [m2, m3]}, goal: up(managers) == 1, why: "${up(managers)} $${up}"
      """;

  @ParameterizedTest
  @ValueSource(longs = 42)
  void taskIsDoneByAnyWayToItsGoal(long seed) throws ScenarioException {
    Lesson lesson = lesson(TWO_OF_THREE);
    WorldStage stage = WorldStage.open(lesson.scenario(), seed);
    LessonPlay play = LessonPlay.alone(lesson, stage, seed, new ExperimentCache());
    play.guess(OptionalInt.of(1));

    stage.crash(List.of("m1"));
    stage.runFor(SECOND);
    assertEquals(LessonPlay.Phase.TASK, play.phase());
    assertThrows(IllegalStateException.class, play::next);
    stage.crash(List.of("m2"));
    stage.runFor(SECOND);

    assertEquals(
        Optional.of(new LessonPlay.Result(OptionalInt.of(1), "1 ${up}", List.of())), play.result());
    assertEquals(1, play.rightGuesses());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          42 | ask: Q, options: [a, {text: b, if: leaders == 2}]                        | leaders is 1
          42 | ask: Q, options: [{text: a, if: writable}, {text: b, if: up(m1)}]        | several options
          42 | task: T, do: {crash: m2}, goal: writable                                 | already holds
          42 | task: T, do: {crash: m2}, goal: not writable                             | not true within 10m
          42 | then: {on: m1, docker: service rm web}                                   | exit code 1
          42 | then: [{crash: m1}, {until: writable, takes: 0s..1s}]                    | not 0s..1s
          42 | then: {until: running(wbe) == 0}                                         | never was a service
          42 | then: {on: m1, docker: node ls, may-fail: true, shows: nothing}          | does not contain
          42 | then: {on: m1, docker: service ps web, may-fail: true, shows: Running}   | not checked
          42 | then: {file: a.yml}                                                      | there is no "a.yml"
          42 | choose: [{text: a}, {text: b, do: {crash: all}}], then: {crash: leader}  | after the choice "b"
          """)
  void rehearsalFindsAWrongClaim(long seed, String step, String problem) throws ScenarioException {
    String found = new LessonRehearsal(lesson(step), seed, () -> false).check().toString();

    assertTrue(found.contains(problem), found);
  }

  @ParameterizedTest
  @ValueSource(longs = 42)
  void healingASplitBrainStartsNoMessageStorm(long seed) throws ScenarioException {
    Lesson lesson =
        LessonLibrary.named("half-is-not-a-majority", ScenarioRunner.reader()).orElseThrow();
    WorldStage stage = WorldStage.open(lesson.scenario(), seed);
    LessonPlay play = LessonPlay.alone(lesson, stage, seed, new ExperimentCache());
    play.guess(OptionalInt.empty());
    play.solve();
    play.settle();
    long before = stage.look().events();

    stage.act(
        ScenarioRunner.reader()
            .step(lesson.scenario().cluster(), "{heal: all}", "heal", stage.nowNanos()));
    stage.runFor(30 * SECOND);

    assertEquals(1, stage.facts().leaders());
    assertTrue(stage.look().events() - before < 10_000);
  }

  private static Lesson lesson(String step) throws ScenarioException {
    return LessonReader.read(
        "x",
        "lesson: 1\nname: x\ntitle: X\ncluster: {managers: 3}\nsteps:\n- {title: A, " + step + " }",
        ScenarioRunner.reader());
  }

  @Test
  void checkThatBreaksWhileTheLearnerReadsIsAProblem() throws ScenarioException {
    Lesson lesson =
        LessonReader.read(
            "x",
            "{lesson: 1, name: x, title: X, cluster: {managers: 1}, steps: [{title: A}]}",
            ScenarioRunner.reader());
    var planting =
        new LessonRehearsal.Listener() {
          @Override
          public void decided(LessonPlay play) {
            PlantedViolation.report(play.stage(), new Violation("planted", 0, "late"));
          }
        };

    var problems =
        new LessonRehearsal(lesson, lesson.scenario().seed(), () -> false)
            .play(List.of(0), TimeUnit.SECONDS.toNanos(30), planting);

    assertTrue(problems.toString().contains("the check planted failed"), problems.toString());
  }
}
