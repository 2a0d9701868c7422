package dev.swarmsim.simulator.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.cluster.RunSettings;
import dev.swarmsim.simulator.orchestrators.Orchestrators;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A pass says what was tested, and a trap is never counted as a pass. */
class RunVerdictTest {
  private static RunVerdict run(String orchestrator, String steps, String rest)
      throws ScenarioException {
    String web =
        orchestrator.equals("swarm")
            ? "{at: 5s, docker: service create -d --name web --replicas 2 -p 30080:80 --constraint"
                + " node.role==worker nginx}"
            : "{at: 5s, kubectl: create deployment web --replicas 2 --image nginx}, {at: 5s,"
                + " kubectl: create service nodeport web --tcp 81:80 --node-port 30080}";
    String text =
        """
        scenario: 1
        name: verdict
        cluster: {orchestrator: %s, managers: 3, workers: 2}
        steps: [%s, %s]
        %s
        """
            .formatted(orchestrator, web, steps, rest);
    ScenarioSpec scenario = Orchestrators.parser().read("verdict", text);
    return RunVerdict.of(scenario, ScenarioRun.run(scenario, RunSettings.DEFAULT));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          crash: all        | always: [{from: 20s, that: running(web) == replicas(web)}]         | failed    | replicas(web) is 2
          crash: managers   | always: [{from: 20s, that: running(web) == replicas(web)}]         | passed    | replicas(web) was 2
          crash: w1         | always: [{from: 20s, that: ready(web) >= 1}]                       | passed    | between 1 at 0:30.000 and 2
          shutdown: workers | settles: [{after: 30s, within: 1m, that: running(web) == 2}]       | failed    | running(web) is 0
          crash: leader     | settles: [{after: 30s, within: 1m, that: writable}]                | passed    | true until 2:30.000
          crash: followers  | settles: [{after: 30s, within: 10ms, that: leader exists}]         | failed    | leader is none
          crash: leader     | eventually: [{after: 30s, within: 1m, that: candidates >= 1}]      | passed    | after
          hang: web         | always: [{from: 20s, that: answers(30080) == 5}]                   | failed    | is 0
          crash: w1         | never: [{that: answers(8008) > 0}]                                 | undecided | the port 8008
          crash: w1         | never: [{that: answers(80) > 0}]                                   | untested  | the port 80
          """)
  void expectationHasTheSameResultOnBothOrchestrators(
      String fault, String expectation, String word, String text) throws ScenarioException {
    for (String orchestrator : List.of("swarm", "kubernetes")) {
      RunVerdict.Entry entry =
          run(orchestrator, "{at: 30s, " + fault + "}", "expect: {" + expectation + "}")
              .entries()
              .getLast();

      assertEquals(word, entry.word(), entry::toString);
      assertTrue(entry.untested().orElse(entry.check().detail()).contains(text), entry::toString);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          swarm      | ends: 10s                                                   | passed    | it has no expectations; 21 built-in checks passed
          swarm      | expect: {always: [log-matching]}                            | passed    | it has no expectations; 1 built-in check passed, 20 switched off
          swarm      | expect: {never: [{that: running(nginx) > 0}]}               | passed    | 0 of 1 expectation held, 1 not tested; 21 built-in checks passed
          kubernetes | expect: {never: [{that: node(w1) == unknown}]}              | undecided | 0 of 1 expectation held, 1 not tested; 21 built-in checks passed
          kubernetes | expect: {never: [{that: running(wbe) > 0}, {that: 1 > 2}]}  | undecided | 1 of 2 expectations held, 1 not tested; 21 built-in checks passed
          """)
  void expectationsAreCountedApart(String orchestrator, String rest, String word, String summary)
      throws ScenarioException {
    RunVerdict verdict = run(orchestrator, "", rest);

    assertEquals(List.of(word, summary), List.of(verdict.word(), verdict.summary()));
  }

  @ParameterizedTest
  @CsvSource({"wbe, undecided", "s3, untested", "s9, undecided"})
  void nameThatAnotherSeedMayDrawIsNoTypo(String name, String word) throws ScenarioException {
    String rest =
        "random: {pick: 1, from: [pause], during: 10s..20s, operations: 0, commands: [create]}\n"
            + "expect: {never: [{that: running(%s) > 1}]}".formatted(name);

    assertEquals(
        "never: running(%s) > 1: %s".formatted(name, word),
        run("swarm", "", rest).statements().getFirst());
  }

  @ParameterizedTest
  @ValueSource(strings = {"swarm", "kubernetes"})
  void eventuallyWarnsIfItPassedBeforeTheFaultActed(String orchestrator) throws ScenarioException {
    RunVerdict verdict =
        run(
            orchestrator,
            "{at: 30s, crash: followers}",
            "expect: {eventually: [{after: 30s, within: 1m, that: leader exists}]}");

    assertTrue(verdict.held());
    assertTrue(verdict.warnings().getFirst().contains("false at the deadline"));
  }

  @ParameterizedTest
  @CsvSource({
    "swarm, 35s, 1",
    "swarm, 2m, 0",
    "kubernetes, 35s, 1",
    "kubernetes, 3m, 1",
    "kubernetes, 8m, 0"
  })
  void runSaysIfItEndedBeforeTheReaction(String orchestrator, String ends, int warnings)
      throws ScenarioException {
    RunVerdict verdict =
        run(
            orchestrator,
            "{at: 30s, isolate: w1}",
            "expect: {never: [{that: running(web) > 9}]}\nends: " + ends);

    assertEquals(warnings, verdict.warnings().size(), verdict.warnings()::toString);
  }

  @Test
  void livenessWaitsForLaterExpectations() throws ScenarioException {
    String rest =
        """
        liveness: {heal: 10s, converge-within: 1m, core: all}
        expect: {at: [{time: 2m, that: up(managers) == 3}], never: [{that: leaders > 1}]}
        """;

    assertTrue(run("swarm", "", rest).summary().startsWith("3 of 3 expectations held"));
  }

  @Test
  void stateOfALostSwarmIsNotKnown() throws ScenarioException {
    RunVerdict verdict =
        run(
            "swarm",
            "{at: 30s, replace: managers}",
            "expect: {never: [{from: 20s, that: pending(web) > 0}]}");

    assertEquals("undecided", verdict.word());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          swarm      | docker: service rm web                     | ready(web) == replicas(web) | undecided
          swarm      | docker: service rm web                     | ready(web) <= replicas(web) | passed
          swarm      | docker: service rm web                     | replicas(web) == 0          | passed
          swarm      | docker: service rm web                     | replicas(web) - ready(web) <= 1 | undecided
          swarm      | docker: service rm web                     | ready(web) - replicas(web) <= 1 | passed
          swarm      | docker: service scale -d web=0             | ready(web) == replicas(web) | passed
          swarm      | docker: service create -d --name all --mode global --constraint node.role==x nginx | ready(all) >= replicas(all) | undecided
          kubernetes | kubectl: delete deployment web             | replicas(web) <= ready(web) | undecided
          kubernetes | kubectl: scale deployment web --replicas 0 | ready(web) == replicas(web) | passed
          """)
  void noneOfNoReplicasIsWholeOnlyIfScaledToZero(
      String orchestrator, String command, String condition, String word) throws ScenarioException {
    assertEquals(
        word,
        run(
                orchestrator,
                "{at: 20s, " + command + "}",
                "expect: {at: [{time: 1m, that: " + condition + "}]}")
            .word());
  }

  @Test
  void faultThatNeverHappenedIsAWarning() throws ScenarioException {
    RunVerdict verdict =
        run("swarm", "{at: 20s, stall: w1, for: 1s}, {when: leaders > 3, crash: m1}", "");

    assertEquals(2, verdict.warnings().size(), verdict.warnings()::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {"swarm", "kubernetes"})
  void runSaysIfItEndedBeforeAProbeNoticedAHang(String orchestrator) throws ScenarioException {
    String probe =
        orchestrator.equals("swarm")
            ? "docker: service update -d --health-cmd true --health-interval 9s web"
            : "kubectl: \"patch deployment web -p 'spec: {template: {spec: {containers: [{name:"
                + " nginx, readinessProbe: {httpGet: {port: 80}}}]}}}'\"";
    String rest = "expect: {always: [{from: 50s, that: ready(web) == 2}]}";

    RunVerdict verdict = run(orchestrator, "{at: 9s, " + probe + "}, {at: 1m, hang: web}", rest);

    assertTrue(
        verdict.warnings().toString().contains("not failed often enough"), verdict::toString);
  }

  @ParameterizedTest
  @CsvSource({"ngnix, 1", "nginx:bad, 1", "nginx:latest, 0"})
  void imageThatNothingUsesIsAWarning(String image, int warnings) throws ScenarioException {
    String rest =
        "expect: {never: [{that: leaders > 1}]}\nimages: {'" + image + "': {missing: true}}";

    assertEquals(warnings, run("swarm", "", rest).warnings().size());
  }
}
