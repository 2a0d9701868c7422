package dev.swarmsim.simulator.runner.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplayVerdictTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 42);
  private static final String GOAL = "always: [{that: ready(web) >= 1, from: 1m}]";
  private static final String OUTAGE =
      """
      scenario: 1
      name: outage
      replay: true
      ends: 2m
      cluster: {managers: 1, workers: 2}
      steps:
        - {at: 10s, docker: service create --name web --constraint node.hostname==w1 nginx}
        - {at: 20s, docker: service update --constraint-rm node.hostname==w1 web}
        - {at: 30s, id: remedy, docker: REMEDY}
        - {at: 1m, crash: w1}
      expect:
        always: [{that: ready(web) >= 1, from: 1m}]
        seen:
          - {time: 1m, that: ready(web) == 0}
          - {time: 1m18s, of: web, event: start, replicas: 1}
      """;
  private static final String HELPED = OUTAGE.replace("REMEDY", "service scale web=2");

  private static void assertVerdict(String word, String reason, String text)
      throws ScenarioException {
    ScenarioSpec scenario = ScenarioRunner.reader().read("outage.yaml", text);
    RunResult result = ScenarioRunner.run(scenario, RunOptions.DEFAULT.withSeed(SEED));
    assertEquals(word, RunVerdict.of(scenario, result).word(), result::toString);
    assertTrue(result.toString().contains(reason), result::toString);
  }

  @Test
  void remedyThatHelpsPassesWithWhatWasSeen() throws ScenarioException {
    assertVerdict("passed", "without it, this fails", HELPED);
  }

  @Test
  void remedyThatChangesNothingFails() throws ScenarioException {
    assertVerdict("failed", "ready(web)", OUTAGE.replace("REMEDY", "service ls"));
  }

  @Test
  void remedyWithoutAGoalIsUndecided() throws ScenarioException {
    assertVerdict("undecided", "no expectation fails without it", HELPED.replace(GOAL, ""));
  }

  @Test
  void replicaThatHasOnlyMovedAwayIsUndecided() throws ScenarioException {
    assertVerdict(
        "undecided",
        "web had left w1",
        OUTAGE.replace("REMEDY", "service update --constraint-add node.hostname==w2 web"));
  }

  @Test
  void remedyDoesNotExcuseAWrongOutage() throws ScenarioException {
    assertVerdict("failed", "only 1 replica", HELPED.replace("replicas: 1", "replicas: 2"));
    assertVerdict("undecided", "no step explains", HELPED.replace("event: start", "warning: die"));
  }

  @Test
  void doubtLeavesARunUndecided() throws ScenarioException {
    assertVerdict("undecided", "which rack", HELPED + "  doubts: [which rack]");
  }

  @Test
  void fullDiskOfAWorkerSaysThatItIsNotSimulated() throws ScenarioException {
    assertVerdict(
        "failed", "a full disk is not simulated on w1", HELPED.replace("crash:", "full:"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ends: 2m", "replay: true", "of: web,", "event: start,"})
  void incompleteReplayIsRejected(String part) {
    assertThrows(
        ScenarioException.class,
        () -> ScenarioRunner.reader().read("outage.yaml", HELPED.replace(part, "")));
  }

  @Test
  void remedyThatRemovesTheHealthCheckIsUndecided() throws ScenarioException {
    String hung =
        OUTAGE
            .replaceFirst("(?s)  seen:.*", "")
            .replace("crash: w1", "hang: web")
            .replace(" nginx", " --health-cmd true --health-interval 1s --health-timeout 1s nginx");

    assertVerdict(
        "undecided",
        "it removes a probe",
        hung.replace("REMEDY", "service update --no-healthcheck web"));
  }

  @Test
  void faultThatFindsNoContainerLeavesARunUndecided() throws ScenarioException {
    assertVerdict(
        "undecided",
        "found no container",
        HELPED.replace("expect:", "  - {at: 100s, die: web.7}\nexpect:"));
  }
}
