package dev.swarmsim.simulator.runner.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.explain.NoSuchSubjectException;
import dev.swarmsim.simulator.run.explainer.Explainer;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Conditions, targets and explain take NAMESPACE/NAME, and warn of an ambiguous name. */
final class NamespacedNamesTest {
  private static final String TWO_WEBS =
      """
      scenario: 1
      name: two-webs
      cluster: {orchestrator: kubernetes, control-planes: 1, workers: 2}
      steps:
        - {at: 10s, kubectl: create namespace prod}
        - {at: 11s, kubectl: create deployment web -n prod --image nginx --replicas 2}
        - {at: 15s, kubectl: create deployment web --image nginx --replicas 3}
        - {at: 16s, kubectl: expose deployment web --port 80}
      """;

  private final Explainer explainer = new Explainer();

  private static String expect(String condition) {
    return "expect: {at: [{time: 40s, that: '" + condition + "'}]}";
  }

  private List<String> findings(String... lines) throws ScenarioException {
    RunResult result =
        ScenarioRunner.run(
            ScenarioRunner.reader().read("s.yaml", TWO_WEBS + String.join("\n", lines)),
            RunOptions.DEFAULT.watchedBy(explainer));
    assertTrue(result.held(), result.toString());
    return result.findings();
  }

  @Test
  void conditionCountsOnlyItsNamespace() throws ScenarioException {
    assertEquals(
        List.of(),
        findings(
            expect(
                "running(prod/web) == 2 and running(default/web on w1) > 0 and"
                    + " replicas(default/web) == 3 and pending(prod/web) + new(prod/web) == 0")));
  }

  @Test
  void bareNameIsTheSumAndGetsOneWarning() throws ScenarioException {
    assertEquals(
        List.of(
            "warning: ambiguous name \"web\" matches default/web, prod/web; conditions count them"
                + " together; write NAMESPACE/NAME for one"),
        findings(expect("running(web) == 5 and replicas(web) == 5")));
  }

  @Test
  void nameThatBecomesAmbiguousGetsAWarning() throws ScenarioException {
    assertEquals(1, findings("expect: {always: [{that: running(web) <= 5}]}").size());
  }

  @Test
  void twoKindsInOneNamespaceAreAmbiguous() throws ScenarioException {
    List<String> found =
        findings(
            "  - {at: 20s, kubectl: run web -n prod --image nginx}",
            expect("running(prod/web) == 3"));

    assertContains(found.getFirst(), "matches a Deployment, a Pod");
    assertContains(explainer.of("prod/web").getFirst(), "prod/deployment/web, prod/pod/web");
    assertEquals("pod web", explainer.of("prod/pod/web").getFirst());
  }

  @Test
  void unknownNamespaceLeavesTheRunUndecided() throws ScenarioException {
    CheckResult check =
        ScenarioRunner.run(
                ScenarioRunner.reader().read("s.yaml", TWO_WEBS + expect("running(prd/web) == 0")),
                RunOptions.DEFAULT)
            .checks()
            .getLast();

    assertEquals(CheckResult.Outcome.UNDECIDED, check.outcome());
    assertContains(check.detail(), "never was a workload or pod \"prd/web\"");
  }

  @Test
  void targetsSelectOnlyTheirNamespace() throws ScenarioException {
    assertEquals(
        List.of(),
        findings(
            "  - {at: 40s, die: prod/web}",
            "  - {at: 41s, crash: worker-of default/web.3, for: 1s}",
            "ends: 90s",
            expect("running(prod/web) == 0 and running(default/web) == 3")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"crash: worker-of web.5", "die: web"})
  void ambiguousTargetGetsAWarning(String step) throws ScenarioException {
    assertContains(
        findings("  - {at: 40s, " + step + "}").getFirst(), "matches default/web, prod/web");
  }

  @Test
  void explainWarnsAndPrefersTheDefaultNamespace() throws ScenarioException {
    assertEquals(List.of(), findings(expect("writable")));

    List<String> bare = explainer.of("web");

    assertContains(bare.getFirst(), "matches default/web, prod/web;");
    assertEquals(explainer.of("default/web"), bare.subList(1, bare.size()));
  }

  @Test
  void explainFindsPodsAndCronJobsInANamespace() throws ScenarioException {
    assertEquals(
        List.of(),
        findings(
            "  - {at: 20s, kubectl: \"create cronjob backup -n prod --image nginx --schedule '* * *"
                + " * *'\"}",
            "ends: 90s"));

    String pod = explainer.of("prod/backup.1").getFirst();

    assertContains(
        assertThrows(NoSuchSubjectException.class, () -> explainer.of("elsewhere/backup"))
            .getMessage(),
        "did you mean \"prod/backup\"");
    assertEquals("cronjob backup", explainer.of("prod/backup").getFirst());
    assertEquals(pod, explainer.of(pod.replace("pod ", "prod/")).getFirst());
    assertContains(
        assertThrows(NoSuchSubjectException.class, () -> explainer.of("prd/web")).getMessage(),
        "did you mean \"prod/web\"");
  }

  @Test
  void explainFindsAWorkloadThatHasOnlyPods() throws ScenarioException {
    assertEquals(
        List.of(),
        findings("  - {at: 30s, kubectl: delete deployment web -n prod --cascade=orphan}"));

    assertContains(explainer.of("prod/web").toString(), "is Running on");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a/b/c", "/web", "prod/", "prod//web"})
  void malformedNameIsRejectedWithTheSyntax(String name) {
    for (String line :
        List.of(
            expect("running(" + name + ") == 1"),
            "  - {at: 40s, die: " + name + "}",
            "  - {at: 40s, crash: worker-of " + name + "}")) {
      assertContains(
          assertThrows(ScenarioException.class, () -> findings(line)).getMessage(),
          "NAMESPACE/NAME");
    }
  }

  @Test
  void swarmRejectsANamespace() {
    String text =
        "scenario: 1\nname: a\ncluster: {managers: 1}\n" + expect("running(prod/web) == 1");

    assertContains(
        assertThrows(ScenarioException.class, () -> ScenarioRunner.reader().read("s.yaml", text))
            .getMessage(),
        "Swarm does not have; write the name alone");
  }

  private static void assertContains(String text, String part) {
    assertTrue(text.contains(part), text);
  }
}
