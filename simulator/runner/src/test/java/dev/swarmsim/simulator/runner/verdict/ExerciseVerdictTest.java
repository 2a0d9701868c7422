package dev.swarmsim.simulator.runner.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.runner.exercise.ExercisePlay;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExerciseVerdictTest {
  private static final String EXERCISE =
      """
      scenario: 1
      name: two-down
      about: Bring the quorum back.
      cluster: {managers: 3}
      steps:
        - {at: 5s, crash: [m2, m3]}
      exercise:
        title: Two down
        start: 30s
        goals:
          - {text: It takes writes, if: writable}
          - {text: m1 stays up, always: up(m1)}
        faults: [restart, crash]
        gone: [m3]
      """;

  private final StringBuilder log = new StringBuilder();

  private static ScenarioSpec read(String text) throws ScenarioException {
    return ScenarioRunner.reader().read("exercise", text);
  }

  private RunVerdict run(String text) throws ScenarioException {
    ScenarioSpec scenario = read(text);
    var observer =
        new Observer() {
          @Override
          public void logged(RunLogLine line) {
            log.append(line.text()).append('\n');
          }
        };
    return RunVerdict.of(
        scenario, ScenarioRunner.run(scenario, RunOptions.DEFAULT.watchedBy(observer)));
  }

  private static String answer(String line, String at, String until) {
    return EXERCISE
        + "  answer: {until: %s, lines: [{at: %s, on: m1, shell: \"%s\"}]}\n"
            .formatted(until, at, line);
  }

  private static List<String> failed(RunVerdict verdict) {
    return verdict.entries().stream()
        .filter(RunVerdict.Entry::failed)
        .map(entry -> entry.check().name())
        .toList();
  }

  @Test
  void exerciseWasStillSolvedOnceItsGoalsFailAndReturn() throws ScenarioException {
    ScenarioSpec scenario =
        read(
            """
            scenario: 1
            name: flicker
            about: Keep w1 up.
            cluster: {managers: 1, workers: 1}
            exercise:
              title: Flicker
              start: 10s
              goals: [{text: w1 is up, if: up(w1)}]
              faults: [restart, crash]
              answer: {until: 5m, lines: [{at: 2m, on: m1, shell: "crash w1; sleep 10; restart w1"}]}
            """);
    WorldStage stage = WorldStage.open(scenario, RunOptions.DEFAULT, 0);
    var play = new ExercisePlay(stage, scenario.exercise().orElseThrow());

    stage.runTo(TimeUnit.SECONDS.toNanos(150));

    assertTrue(play.goals().metForNanos().isPresent());
    assertFalse(play.isSolved());
    assertTrue(play.wasSolved());
  }

  @ParameterizedTest
  @CsvSource({
    "restart m2, 31s, 5m, passed",
    "restart m2, 50m, 55m, passed",
    "sleep 600; restart m2, 31s, 5m, passed",
    "sleep 1200; restart m2, 31s, 5m, failed",
    "restart m2; sleep 45; crash m2, 31s, 75s, failed",
    "restart m2; sleep 200; crash m2, 31s, 5m, failed",
    "restart m2; sleep 200; crash m2, 31s, 3m, passed",
    "crash m1 --for 5s; restart m2, 31s, 5m, failed"
  })
  void anAnswerGetsTheVerdictThatWaitingWouldShow(
      String line, String at, String until, String verdict) throws ScenarioException {
    assertEquals(verdict, run(answer(line, at, until)).word());
  }

  @Test
  void goalsThatWereJustMetGetTheTimeToStay() throws ScenarioException {
    assertEquals(
        "passed", run(answer("docker swarm init --force-new-cluster", "31s", "40s")).word());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "restart m3|m3 is gone for good",
        "restart m2 m3|m3 is gone for good",
        "restart all|name the machines",
        "{restart: managers}|name the machines",
        "swarmsim fault restart m3|m3 is gone for good",
        "crash m3 --for 1s|m3 is gone for good",
        "replace m2|rules out the fault replace",
        "shutdown m2 --for 1s|rules out the fault shutdown",
        "sudo fault stop m2 --for 1s|rules out the fault stop",
        "ssh m3 reboot|Connection timed out"
      })
  void aFaultThatIsRuledOutHasNoEffect(String line, String reason) throws ScenarioException {
    assertEquals(List.of("goal: It takes writes"), failed(run(answer(line, "31s", "3m"))));
    assertTrue(log.toString().contains(reason), log::toString);
  }

  @Test
  void aHiddenCauseIsExplainedOnlyOnceItIsSolved() throws ScenarioException {
    String line = "explain quorum; restart m2; sleep 120; explain quorum";
    run(answer(line, "31s", "4m") + "  cause: Two machines are off.\n");

    assertEquals(1, log.toString().lines().filter(one -> one.contains("hides its cause")).count());
    assertTrue(log.toString().contains("writes commit"), log::toString);
  }

  @Test
  void aTestAfterTheRepairDoesNotFailAnEarlyAnswer() throws ScenarioException {
    String text =
        answer("docker swarm init --force-new-cluster", "31s", "50s")
            .replace(
                "exercise:",
                "  - {at: 9s, when: {that: writable, after: 40s}, kill: m1, for: 5s}\nexercise:")
            .replace("always: up(m1)", "always: not up(m3)");

    assertEquals("passed", run(text).word());
  }

  @Test
  void anExerciseWithoutASolutionIsUndecided() throws ScenarioException {
    assertEquals("undecided", run(EXERCISE).word());
  }

  @Test
  void anExerciseThatSolvesItselfFails() throws ScenarioException {
    String text =
        EXERCISE.replace("m3]}", "m3], for: 5m}") + "  solution: {on: m1, shell: restart m2}\n";

    assertEquals(List.of(ExerciseVerdict.NOT_BY_WAITING), failed(run(text)));
  }

  @Test
  void aMachineThatIsGoneMustBeOff() throws ScenarioException {
    assertTrue(failed(run(EXERCISE.replace("gone: [m3]", "gone: m1"))).contains("m1 is gone"));
  }

  @Test
  void aGoalAboutAMistypedServiceIsUndecided() throws ScenarioException {
    String text = answer("restart m2", "31s", "3m").replace("up(m1)", "running(wbe) == 0");

    assertEquals("undecided", run(text).word());
  }

  @Test
  void managersThatStayLockedBreakNoBuiltInCheck() throws ScenarioException {
    String text =
        """
        scenario: 1
        name: locked
        cluster: {managers: 3}
        ends: 15m
        steps:
          - {at: 5s, on: m1, docker: swarm update --autolock=true}
          - {at: 10s, crash: [m2, m3], for: 5s}
        """;

    assertEquals(List.of(), failed(run(text)));
  }

  @ParameterizedTest
  @CsvSource({
    "swarm, ssh w1 docker swarm leave; ssh w1 docker swarm join --token $(docker swarm join-token"
        + " -q worker) m1, 3",
    "swarm, docker node rm --force w1, 1",
    "kubernetes, kubectl delete node w1, 1"
  })
  void aGoalCountsTheWorkersThatAreListed(String orchestrator, String line, int workers)
      throws ScenarioException {
    String text =
        """
        scenario: 1
        name: listed
        about: Change the list.
        cluster: {orchestrator: %s, managers: 1, workers: 2}
        exercise:
          title: Listed
          start: 10s
          goals: {text: It has changed, if: workers == %s}
          solution: {on: m1, shell: "%s"}
        """
            .formatted(orchestrator, workers, line);

    assertEquals("passed", run(text).word());
  }

  @Test
  void everyKeyIsWrittenAsItWasRead() throws ScenarioException {
    String text =
        answer(":wq\\n  a: '#' \\n", "31.000000007s", "3m")
            + "  stays: 5s\n  hints: [one, 'two: 2']\n  cause: It is so.\n"
            + "  solution: {on: m1, shell: restart m2}\n";
    String written = ScenarioWriter.write(read(text));

    assertEquals(written, ScenarioWriter.write(read(written)));
    assertEquals(
        read(text).exercise().orElseThrow().answer(),
        read(written).exercise().orElseThrow().answer());
    List.of("stays: 5s", "two: 2", "It is so.", "restart m2", "- m3", "- crash", "always:")
        .forEach(part -> assertTrue(written.contains(part), part));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "start: 30s|start: 5s|must come after all steps",
        "about: Bring the quorum back.|seed: 1|which is its task",
        "if: writable|always: writable|nothing to reach",
        "gone: [m3]|gone: [m9]|m9",
        "[restart,|[restrat,|restart",
        "m1 stays up|It takes writes|the same text",
        "steps:|ends: 5m\\nsteps:|cannot have \"ends\"",
        "steps:|expect: {always: [{that: up(m1)}]}\\nsteps:|must end by the start"
      })
  void aMistakeIsNamed(String right, String wrong, String message) {
    String text = EXERCISE.replace(right, wrong.replace("\\n", "\n"));

    String error = assertThrows(ScenarioException.class, () -> read(text)).getMessage();

    assertTrue(error.contains(message), error);
  }
}
