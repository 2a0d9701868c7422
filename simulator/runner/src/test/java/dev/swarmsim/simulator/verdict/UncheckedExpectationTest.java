package dev.swarmsim.simulator.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.orchestrators.Orchestrators;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An expectation is evaluated, or the run reports that it was not. */
final class UncheckedExpectationTest {
  private static final String WEB =
      "{at: 5s, on: m1, docker: service create -d --name web --mode global -p 80:80 nginx}";

  private static List<String> unchecked(FaultRun run) {
    assertTrue(run.result().held(), run.toString());
    return run.result().findings().stream()
        .filter(finding -> finding.startsWith(RunResult.NOT_CHECKED))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "on: m1, docker: node ls, shows: nothing",
        "on: m1, docker: node ls, lacks: m1",
        "on: m1, docker: node ls, refused: no",
        "on: m1, docker: node ls, exit: 3",
        "on: m1, docker: service rm ghost, lacks: ghost",
        "on: m1, request: 80, shows: nothing",
        "on: m1, request: 81, lacks: refused",
        "explain: web, shows: no such words"
      })
  void mayFailExcusesNoWrongOutput(String step) {
    assertFalse(FaultRun.of(WEB, "{at: 15s, may-fail: true, " + step + "}").result().held());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "on: m1, docker: service rm ghost",
        "on: m1, docker: service rm ghost, shows: not found",
        "on: m1, request: 81",
        "crash: worker-of ghost.1"
      })
  void mayFailExcusesAFailure(String step) {
    assertEquals(List.of(), unchecked(FaultRun.of("{at: 15s, may-fail: true, " + step + "}")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "may-fail: true, on: m1, docker: service ps ghost, shows: Running",
        "may-fail: true, on: worker-of ghost.1, docker: ps, shows: ghost",
        "may-fail: true, on: m1, docker: run alpine sleep 999, shows: done",
        "may-fail: true, on: m1, resolve: web, from: ghost, shows: '10.'",
        "may-fail: true, explain: ghost, shows: down",
        "when: leaders > 3, on: m1, docker: node ls, shows: m1"
      })
  void skippedExpectationIsAFinding(String step) {
    assertEquals(1, unchecked(FaultRun.of("{at: 15s, " + step + "}")).size());
  }

  @Test
  void everyRepetitionOfAStepIsChecked() {
    var run =
        FaultRun.of(
            "{at: 5s, when: {that: not up(w1), times: 2}, on: m1, docker: volume ls, lacks: late}",
            "{at: 10s, kill: w1, for: 1s}",
            "{at: 15s, on: m1, docker: volume create late}",
            "{at: 20s, kill: w1, for: 1s}");

    assertTrue(run.result().failure().orElseThrow().text().contains("must not contain \"late\""));
  }

  @Test
  void stepAfterTheHealingIsAFinding() {
    var run =
        FaultRun.with(
            "liveness: {heal: 10s, converge-within: 1m}\n",
            "{at: 10001ms, on: m1, docker: node ls, shows: nothing}");

    assertTrue(unchecked(run).getFirst().endsWith("the liveness phase had started"));
  }

  @Test
  void conditionAboutNoServiceIsAFinding() {
    var run =
        FaultRun.with(
            "expect: {never: [{that: running(nginx) > 9}, {that: running(web) > 9}]}\n", WEB);

    assertEquals(
        List.of("not checked: never: running(nginx) > 9: there never was a service \"nginx\""),
        unchecked(run));
  }

  @Test
  void historyWithoutClientsIsAFinding() {
    assertEquals(
        1, unchecked(FaultRun.with("expect: {history: {linearizable: all}}\n", WEB)).size());
  }

  @Test
  void expectationAfterAStepThatWaitsIsAFinding() {
    var run =
        FaultRun.with(
            "expect: {eventually: [{after: hit, within: 1m, that: writable}]}\n",
            "{at: 30s, when: writable, id: hit, on: m1, docker: node ls}");

    assertTrue(unchecked(run).getFirst().contains("the start of its wait"));
  }

  @Test
  void verdictWithTwoClaimsIsRejected() {
    var rejected =
        assertThrows(
            IllegalArgumentException.class,
            () -> FaultRun.with("verdict: {fails: x, breaks: liveness}\n", WEB));

    assertTrue(rejected.getMessage().contains("not both"), rejected.getMessage());
  }

  @Test
  void stepsPasswordIsNotInTheResult() {
    var run =
        FaultRun.of(
            "{at: 5s, on: m1, docker: login -u ada -p hush shop.example, shows: Succeeded}");

    assertTrue(run.result().held(), run.toString());
    assertFalse(run.result().toString().contains("hush"));
  }

  @Test
  void servedStepReportsAMismatchThatComesLater() throws ScenarioException {
    ScenarioSpec scenario =
        Orchestrators.parser()
            .read(
                "late",
                "{scenario: 1, name: late, cluster: {managers: 1}, steps: [{at: 1s, on: m1, docker:"
                    + " run alpine sleep 3, shows: done}]}");
    var lines = new ArrayList<String>();
    WorldStage stage =
        WorldStage.open(
            scenario,
            RunOptions.DEFAULT.withSeed(scenario.seed()).loggedTo(line -> lines.add(line.text())));

    stage.schedule(scenario.steps());
    stage.runFor(TimeUnit.SECONDS.toNanos(30));

    assertTrue(
        lines.toString().contains("sleep 3 failed: the output does not contain"), lines.toString());
  }
}
