package dev.swarmsim.simulator.runner.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An expectation is evaluated, or the run is undecided. */
final class UncheckedExpectationTest {
  private static final String WEB =
      "{at: 5s, on: m1, docker: service create -d --name web --mode global -p 80:80 nginx}";

  private static List<String> unchecked(FaultRun run) {
    List<String> untested =
        run.result().checks().stream()
            .filter(check -> check.outcome() == CheckResult.Outcome.UNDECIDED)
            .map(check -> check.name() + ": " + check.detail())
            .toList();
    assertEquals(
        untested.isEmpty() ? "passed" : "undecided", RunVerdict.word(run.result()), run.toString());
    return untested;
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
        "when: leaders > 3, on: m1, docker: node ls, shows: m1",
        "when: leaders > 3, crash: m1",
        "may-fail: true, on: m1, docker: service ps ghost, lacks: Failed",
        "may-fail: true, on: m1, request: 81, lacks: w1"
      })
  void skippedExpectationIsUndecidedUnlessAllowed(String step) {
    assertEquals(1, unchecked(FaultRun.of("{at: 15s, " + step + "}")).size());
    assertTrue(FaultRun.of("{at: 15s, may-be-untested: true, " + step + "}").result().held());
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
  void stepAfterTheHealingIsUndecided() {
    var run =
        FaultRun.with(
            "liveness: {heal: 10s, converge-within: 1m}\n",
            "{at: 10001ms, on: m1, docker: node ls, shows: nothing}");

    assertTrue(unchecked(run).getFirst().endsWith("the liveness phase had started"));
  }

  @Test
  void conditionAboutNoServiceIsUndecided() {
    var run =
        FaultRun.with(
            "expect: {never: [{that: running(nginx) > 9}, {that: running(web) > 9}]}\n", WEB);

    assertEquals(
        List.of(
            "never: running(nginx) > 9: there never was a service \"nginx\"; the cluster has web"),
        unchecked(run));
  }

  @ParameterizedTest
  @CsvSource({"running(web) == 0, 0", "replicas(web) < 1, 0", "running(web) <= 3, 1"})
  void refusedCreationTestsOnlyTheAbsenceOfItsService(String condition, int untested) {
    var run =
        FaultRun.with(
            "expect: {always: [{that: " + condition + "}]}\n",
            "{at: 5s, may-fail: true, on: m1, docker: service create -d --name web --network"
                + " none-such nginx}");

    assertEquals(untested, unchecked(run).size());
  }

  @ParameterizedTest
  @CsvSource({"shop_web, 0", "shop_wbe, 1", "shop_image, 1"})
  void refusedStackHasOnlyTheServicesOfItsFile(String name, int untested) {
    var run =
        FaultRun.with(
            "files: {shop.yml: 'services: {web: {image: nginx}}'}\nexpect: {always: [{that: running(%s) == 0}]}\n"
                .formatted(name),
            "{at: 5s, may-fail: true, on: w1, docker: stack deploy -c shop.yml shop}");

    assertEquals(untested, unchecked(run).size());
  }

  @Test
  void historyWithoutClientsIsUndecided() {
    assertEquals(
        1, unchecked(FaultRun.with("expect: {history: {linearizable: all}}\n", WEB)).size());
  }

  @Test
  void idOfAWaitingStepMeansTheTimeAtWhichItRan() {
    var run =
        FaultRun.with(
            "expect: {eventually: [{after: back, within: 1m, that: node(w1) == ready}]}\n",
            "{at: 30s, shutdown: w1}",
            "{when: node(w1) == down, id: back, restart: w1}");

    assertEquals(List.of(), unchecked(run));
    CheckResult check = run.result().checks().getLast();
    assertEquals("within 1m of back: node(w1) == ready", check.name());
    assertTrue(check.timeNanos().orElseThrow() > TimeUnit.SECONDS.toNanos(40), check.toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "always: [{from: never, that: writable}] | its condition never came true",
        "always: [{from: 20s, to: never, that: writable}] | its condition never came true",
        "always: [{from: typo, that: writable}] | exit code 1",
        "always: [{from: again, that: writable}] | did not happen",
        "always: [{from: 20s, to: 20s, that: writable}] | its span is empty",
        "always: [{from: 40s, to: down, that: writable}] | before its condition was required",
        "always: [{from: down, to: 31s, that: writable}] | before its condition was required",
        "settles: [{after: down, within: 25s, that: writable}] | before its deadline"
      })
  void conditionWithoutItsStepOrItsSpanIsUndecided(String expect, String why) {
    String[] steps = {
      "{at: 10s, may-fail: true, id: typo, on: m1, docker: service rm wbe}",
      "{at: 11s, may-fail: true, id: never, when: leaders > 3, crash: m1}",
      "{at: 30s, crash: w1}",
      "{id: down, when: {that: not up(w1), after: 5s}, shuffle: 0}",
      "{at: 32s, id: again, crash: w1}"
    };
    String allowed = expect.replace("that:", "may-be-untested: true, that:");

    List<String> untested =
        unchecked(FaultRun.with("ends: 59s\nexpect: {" + expect + "}\n", steps));
    assertEquals(1, untested.size(), untested.toString());
    assertTrue(untested.getFirst().contains(why), untested.toString());
    assertTrue(FaultRun.with("ends: 59s\nexpect: {" + allowed + "}\n", steps).result().held());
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
        ScenarioRunner.reader()
            .read(
                "late",
                "{scenario: 1, name: late, cluster: {managers: 1}, steps: [{at: 1s, on: m1, docker:"
                    + " run alpine sleep 3, shows: done}]}");
    var lines = new ArrayList<String>();
    WorldStage stage =
        WorldStage.open(
            scenario,
            RunOptions.DEFAULT.withSeed(scenario.seed()).loggedTo(line -> lines.add(line.text())),
            0);

    stage.schedule(scenario.steps());
    stage.runFor(TimeUnit.SECONDS.toNanos(30));

    assertTrue(
        lines.toString().contains("sleep 3 failed: the output does not contain"), lines.toString());
  }
}
