package dev.swarmsim.simulator.runner.cause;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.cause.NeededSteps.Finding;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureExplainerTest {
  private static final String SWARM = "{managers: 3, workers: 2}";
  private static final String WEB =
      "{at: 5s, on: m1, docker: service create -d --name web --replicas 4 --constraint"
          + " node.role==worker nginx}";
  private static final String ALWAYS_WRITABLE = "always: [{that: writable, from: 10s, to: 3m}]";

  @ParameterizedTest
  @CsvSource({"swarm, m1", "kubernetes, cp1"})
  void explanationSaysWhatSinceWhenWhyAndWhichStep(String orchestrator, String node) {
    FailureExplanation explanation =
        explain(
            "{orchestrator: %s, managers: 1, workers: 1}".formatted(orchestrator),
            "at: [{time: 40s, that: writable and up(w1)}]",
            "{at: 15s, reset: w1}",
            "{at: 20s, stall: leader}");

    assertEquals(
        List.of(
            "The condition has been false since 0:20, and writable is false, up(w1) is true.",
            "That is because every write waits for the stalled disk of " + node + ".",
            "The run passes without the step \"stalled disk on " + node + "\" (line 7, at 0:20)."),
        explanation.lines());
  }

  @Test
  void eitherOfTwoCrashesThatTakeTheQuorumIsEnoughToRemove() {
    NeededSteps needed =
        explain(
                SWARM,
                ALWAYS_WRITABLE,
                "{at: 20s, crash: m2}",
                "{at: 25s, crash: w1}",
                "{at: 30s, crash: m3}")
            .needed();

    assertEquals(List.of("crash m2", "crash m3"), actions(needed));
    assertFalse(needed.together());
  }

  @Test
  void twoFaultsThatEachSufficeMustBothBeRemoved() {
    NeededSteps needed =
        explain(
                "{managers: 1}",
                "at: [{time: 40s, that: writable}]",
                "{at: 20s, stall: m1}",
                "{at: 30s, pause: m1}")
            .needed();

    assertEquals(List.of("stalled disk on m1", "pause m1"), actions(needed));
    assertTrue(needed.together());
  }

  @Test
  void runIsNotSaidToPassIfALaterFaultFailsItToo() {
    NeededSteps needed =
        explain(SWARM, ALWAYS_WRITABLE, "{at: 20s, pause: m1, for: 1s}", "{at: 40s, crash: m1}")
            .needed();

    assertEquals(List.of("pause m1"), actions(needed));
    assertEquals(Finding.FAILURE_GOES, needed.finding());
  }

  @Test
  void faultThatTheExpectationCountsOnIsNotBlamed() {
    NeededSteps needed =
        explain(
                SWARM,
                "at: [{time: 22s, that: running(web) == 2}]",
                WEB,
                "{at: 20s, crash: w1}",
                "{at: 21s, die: web}")
            .needed();

    assertEquals(List.of(8), needed.steps().stream().map(Step::line).toList());
  }

  @Test
  void commandIsNamedIfNoFaultIsNeeded() {
    FailureExplanation explanation =
        explain(
            SWARM,
            "at: [{time: 60s, that: running(web) == 4}]",
            WEB,
            "{at: 20s, crash: m3}",
            "{at: 30s, on: m1, docker: service scale -d web=1}",
            "{at: 35s, on: m1, docker: node ls}");

    assertEquals("as-specified", explanation.reason().key());
    assertEquals(List.of("docker service scale -d web=1"), actions(explanation.needed()));
  }

  @Test
  void missingContainerHasItsReasonWhileNoManagerRuns() {
    FailureExplanation explanation =
        explain(
            SWARM,
            "at: [{time: 60s, that: running(web) == 4}]",
            WEB,
            "{at: 20s, crash: managers}",
            "{at: 21s, crash: w1}");

    assertEquals("node-lost+frozen", explanation.reason().key());
  }

  @Test
  void impossibleExpectationBlamesNoStep() {
    FailureExplanation explanation =
        explain(SWARM, "at: [{time: 22s, that: running(web) == 5}]", WEB, "{at: 20s, crash: w1}");

    assertEquals(NeededSteps.none(Finding.NO_STEP_HELPS), explanation.needed());
    assertTrue(explanation.since().orElseThrow().timeNanos().isEmpty());
  }

  @Test
  void commandThatFailsOnAnExpiredCertificateNamesIt() {
    FailureExplanation explanation =
        explain(
            "{managers: 1}",
            "",
            "{at: 20s, clock: m1, jump: 100d}",
            "{at: 20s, kill: m1, for: 1s}",
            "{at: 60s, on: m1, docker: node ls}");

    assertEquals("members-down+certificate-invalid", explanation.reason().key());
  }

  @Test
  void searchThatExceedsItsBudgetSaysSoAndKeepsTheReason() {
    String[] listings =
        IntStream.rangeClosed(0, Reruns.MAX_RUNS)
            .mapToObj(_ -> "{at: 1s, on: m1, docker: ps}")
            .toArray(String[]::new);

    FailureExplanation explanation =
        explain("{managers: 1}", "never: [{from: 2s, to: 3s, that: writable}]", listings);

    assertEquals(Finding.OUT_OF_BUDGET, explanation.needed().finding());
    assertEquals("commits", explanation.reason().key());
  }

  @Test
  void neededCommandIsNamedBesideTheNeededFault() {
    NeededSteps needed =
        explain(
                SWARM,
                "at: [{time: 2m, that: running(web) == 4}]",
                WEB,
                "{at: 20s, on: m1, docker: node update --availability drain w1}",
                "{at: 25s, on: m1, docker: node ls}",
                "{at: 40s, shutdown: w2}")
            .needed();

    assertEquals(
        List.of("docker node update --availability drain w1", "shut down w2"), actions(needed));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          swarm      | docker: service update -d --image nginx:2 web         | has replaced nginx with nginx:2
          swarm      | docker: node update --availability drain m1           | m1 is drained
          swarm      | unhealthy: web                                        | for a failed health check
          kubernetes | kubectl: set image deployment/web nginx=sick:2      | for a failed liveness probe; its latest release has replaced nginx with sick:2
          kubernetes | unhealthy: web                                        | for a failed liveness probe
          """)
  void reasonNamesWhatHasEndedAContainer(String orchestrator, String step, String cause) {
    String create =
        orchestrator.equals("swarm")
            ? "{at: 5s, docker: service create -d --name web --health-cmd true --health-interval 1s"
                + " nginx}"
            : "{at: 5s, kubectl: create deployment web --image nginx}, {at: 6s, kubectl: \"patch"
                + " deployment web -p 'spec: {template: {spec: {containers: [{name: nginx,"
                + " livenessProbe: {tcpSocket: {port: 80}}}]}}}'\"}";
    String text =
        """
        scenario: 1
        name: test
        cluster: {orchestrator: %s, managers: 1, workers: %d}
        images: {'sick:2': {health: {unhealthy-after: 20s}}}
        steps: [%s, {at: 1m, %s}]
        expect: {always: [{from: 50s, that: running(web) >= 1}]}
        """
            .formatted(orchestrator, orchestrator.equals("swarm") ? 0 : 1, create, step);

    String reason = explain(text).lines().get(1);
    assertTrue(reason.contains(cause), reason);
  }

  private static List<String> actions(NeededSteps needed) {
    return needed.steps().stream().map(step -> step.action().toString()).toList();
  }

  private static FailureExplanation explain(String cluster, String expect, String... steps) {
    String text =
        "scenario: 1\nname: test\ncluster: %s\nexpect: {%s}\nsteps:\n  - %s\n"
            .formatted(cluster, expect, String.join("\n  - ", steps));
    return explain(text);
  }

  private static FailureExplanation explain(String text) {
    ScenarioSpec scenario = assertDoesNotThrow(() -> ScenarioRunner.reader().read("test", text));
    RunResult result = ScenarioRunner.run(scenario, RunOptions.DEFAULT);
    return FailureExplainer.explain(scenario, RunOptions.DEFAULT, result).getFirst();
  }
}
