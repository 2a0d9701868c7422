package dev.swarmsim.simulator.runner.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A verdict names what has passed only by assumption. */
class AssumedPassTest {
  private static final String EXPECTS = "expect: {always: [{from: 80s, that: writable}]}";

  private static List<String> warnings(String client, String line, String rest)
      throws ScenarioException {
    String text =
        """
        scenario: 1
        name: assumed
        cluster: {orchestrator: %s, managers: 1, workers: 1}
        steps:
          - at: 10s
            %s: |-
              %s
        ends: 90s
        %s
        """
            .formatted(client.equals("docker") ? "swarm" : "kubernetes", client, line, rest);
    ScenarioSpec scenario = ScenarioRunner.reader().read("assumed", text);
    RunVerdict verdict = RunVerdict.of(scenario, ScenarioRunner.run(scenario, RunOptions.DEFAULT));
    assertTrue(verdict.held(), verdict::toString);
    return verdict.warnings();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kubectl | create job work --image app -- migrate
          docker  | service create -d --name work --mode replicated-job app migrate
          docker  | service create -d --name work --health-cmd migrate --health-interval 5s app
          """)
  void unknownProgramIsNamedWithItsWorkload(String client, String line) throws ScenarioException {
    List<String> warnings = warnings(client, line, EXPECTS);

    assertEquals(1, warnings.size(), warnings::toString);
    assertTrue(warnings.getFirst().matches("assumed: work\\b.*migrate.*"), warnings::toString);
  }

  @Test
  void replicasOfADeploymentShareOneNoteOnTheirProbe() throws ScenarioException {
    String apply =
        "apply -f - <<< '{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec:"
            + " {replicas: 2, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a:"
            + " b}}, spec: {containers: [{name: c, image: app, readinessProbe: {exec: {command:"
            + " [check]}}}]}}}}'";

    List<String> warnings = warnings("kubectl", apply, EXPECTS);

    assertEquals(1, warnings.size(), warnings::toString);
    assertTrue(
        warnings.getFirst().startsWith("assumed: web, container c: its readiness probe passes"),
        warnings::toString);
  }

  @Test
  void noNoteWithoutAnAssumptionOrAnExpectation() throws ScenarioException {
    assertEquals(List.of(), warnings("kubectl", "create job a --image app -- migrate", ""));
    assertEquals(List.of(), warnings("kubectl", "create job a --image busybox -- true", EXPECTS));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          swarm      | docker: run alpine cat /etc/os-release, refused: os-release        | UNDECIDED
          swarm      | docker: run nginx ls /etc, lacks: shadow                           | UNDECIDED
          swarm      | shell: docker run alpine uname, refused: uname                     | UNDECIDED
          kubernetes | kubectl: apply -f https://example.com/a.yaml, exit: 1                                        | UNDECIDED
          swarm      | docker: run alpine cat /tmp/none, refused: No such file            | HELD
          swarm      | shell: docker run alpine uname, exit: 125                          | HELD
          swarm      | docker: run alpine uname, refused: not simulated                   | HELD
          swarm      | shell: docker run alpine uname, exit: 125, lacks: Linux            | UNDECIDED
          swarm      | docker: run alpine uname, refused: not simulated, lacks: Linux     | UNDECIDED
          """)
  void errorThatComesFromAGapProvesNothing(
      String orchestrator, String step, CheckResult.Outcome outcome) throws ScenarioException {
    ScenarioSpec scenario =
        ScenarioRunner.reader()
            .read(
                "gap",
                "{scenario: 1, name: gap, cluster: {orchestrator: %s, managers: 1, workers: 0}, steps: [{at: 10s, %s}], ends: 90s}"
                    .formatted(orchestrator, step));

    List<CheckResult> checks = ScenarioRunner.run(scenario, RunOptions.DEFAULT).checks();

    assertEquals(
        List.of(outcome),
        checks.stream()
            .filter(check -> check.name().startsWith("at 10s"))
            .map(CheckResult::outcome)
            .toList());
  }
}
