package dev.swarmsim.simulator.runner.cause;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.reason.Diagnosis.Goal;
import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.run.reason.FailureReason;
import dev.swarmsim.simulator.runner.shrink.WorldTrial;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Ordinary failures with a known cause: the reason names it, and shrinking keeps it. */
class KnownCausesTest {
  private static final String SWARM = "managers: 3, workers: 3";
  private static final String KUBE = "orchestrator: kubernetes, managers: 1, workers: 3";
  private static final String DEPLOY = "{at: 5s, kubectl: create deployment web --image nginx}";
  private static final String CRASH = "{at: 30s, crash: worker-of web.1}";

  /**
   * @param shown a part of the reason's sentence
   * @param cause a pattern; the scenario passes once it is replaced with the fix
   */
  record Case(String key, String shown, String cause, String fix, String scenario) {
    @Override
    public String toString() {
      return key;
    }
  }

  static List<Case> cases() {
    return List.of(
        ofOption("node-lost+restart-condition", "--restart-condition none", CRASH),
        ofOption(
            "node-lost+restart-limit",
            "--restart-max-attempts 1",
            "{at: 10s, crash: worker-of web.1}, {at: 35s, crash: worker-of web.1}"),
        ofOption("node-lost+restart-delay", "--restart-delay 5m", CRASH),
        ofOption("node-lost+unplaced+constrained", "--constraint node.hostname==w1", CRASH),
        ofOption("unplaced+no-room", "--reserve-cpu 999", "{at: 30s, crash: m3}"),
        new Case(
            "node-lost+unnoticed",
            "as down yet (--dispatcher-heartbeat 1m",
            "heartbeat 1m",
            "heartbeat 5s",
            text(
                SWARM,
                within(60),
                "{at: 4s, docker: swarm update --dispatcher-heartbeat 1m}",
                service("nginx"),
                CRASH)),
        new Case(
            "node-lost+frozen",
            "the quorum is lost",
            "crash: (managers|m1)",
            "explain: elections",
            text(SWARM, within(60), service("nginx"), CRASH, "{at: 31s, crash: managers}")),
        new Case(
            "node-lost+no-controller",
            "no kube-controller-manager leads",
            "kill: .*controller-manager",
            "explain: elections",
            text(
                KUBE,
                within(400),
                DEPLOY,
                "{at: 20s, kill: cp1, process: controller-manager}",
                CRASH)),
        new Case(
            "no-scheduler",
            "no kube-scheduler leads",
            "kill: .*scheduler",
            "explain: elections",
            text(KUBE, within(400), DEPLOY, "{at: 20s, kill: cp1, process: scheduler}", CRASH)),
        new Case(
            "node-lost+webhook-down",
            "pods.example.com",
            "Policy: Fail",
            "Policy: Ignore",
            text(
                KUBE,
                within(400),
                DEPLOY,
                kubectl(6, "expose deployment web --port 443"),
                kubectl(15, "apply -f webhook.yaml"),
                CRASH)),
        new Case(
            "node-lost+name-held",
            "a stateful set replaces no pod",
            "StatefulSet",
            "Deployment",
            text(KUBE, within(400), kubectl(5, "apply -f stateful.yaml"), CRASH)),
        new Case(
            "node-lost+eviction-pending",
            "tolerationSeconds",
            "within: 2m",
            "within: 8m",
            text(KUBE, within(120), DEPLOY, CRASH)),
        new Case(
            "replacing+recreating",
            "strategy: Recreate",
            "Recreate",
            "RollingUpdate",
            text(
                KUBE,
                "always: [{from: 20s, to: 60s, that: running(web) >= 1}]",
                kubectl(5, "apply -f recreate.yaml"),
                kubectl(30, "set image deploy/web c=httpd"))));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void reasonNamesTheCause(Case known) throws ScenarioException {
    ScenarioSpec scenario = read(known.scenario());

    FailureReason reason =
        new WorldTrial(ScenarioRunner::run, RunOptions.DEFAULT)
            .run(scenario)
            .reason()
            .orElseThrow();

    String sentence = reason.sentence(scenario.orchestrator().words()).orElseThrow();

    assertEquals(known.key(), reason.key(), sentence);
    assertTrue(sentence.contains(known.shown()), sentence);
    assertPassesWithFix(known, scenario);
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("cases")
  void fixOfTheOriginalAlsoFixesTheShrunkScenario(Case known) throws ScenarioException {
    assertPassesWithFix(known, HiddenCausesTest.shrunk(read(known.scenario())));
  }

  @Test
  void unreadyUnitIsNoReasonForTooFewRunning() throws ScenarioException {
    String checked = service("--health-cmd check --health-start-period 20m slow");
    String probed = kubectl(5, "apply -f probed.yaml");

    assertEquals("", shortfall(Goal.RUNNING, SWARM, checked));
    assertEquals("", shortfall(Goal.RUNNING, KUBE, probed));
    assertEquals("not-ready", shortfall(Goal.READY, SWARM, checked));
    assertEquals("not-ready", shortfall(Goal.READY, KUBE, probed));
  }

  @Test
  void unfinishedRolloutIsTheReasonForTooFewUpdated() throws ScenarioException {
    String web = service("--replicas 2 --update-delay 5m nginx");
    String update = "{at: 20s, docker: service update -d --image %s web}";
    String broken = kubectl(20, "set image deploy/web nginx=gone");
    String pause = kubectl(15, "rollout pause deploy/web");

    assertEquals("rolling-out", shortfall(Goal.UPDATED, SWARM, web, update.formatted("httpd")));
    assertEquals(
        "rollout-paused+cannot-start",
        shortfall(Goal.UPDATED, SWARM, service("nginx"), update.formatted("gone")));
    assertEquals("cannot-start", shortfall(Goal.UPDATED, KUBE, DEPLOY, broken));
    assertEquals("rollout-paused", shortfall(Goal.UPDATED, KUBE, DEPLOY, pause, broken));
    assertEquals("", shortfall(Goal.READY, KUBE, DEPLOY, pause, broken));
  }

  /** Returns the keys of the decisive reasons after one minute. */
  private static String shortfall(Goal goal, String cluster, String... steps)
      throws ScenarioException {
    var reasons = new ArrayList<FactReason>();
    var observer =
        new Observer() {
          private SimCluster observed;

          @Override
          public void attached(SimCluster attached) {
            observed = attached;
          }

          @Override
          public void checkFailed(CheckResult check, Optional<Condition> condition) {
            reasons.addAll(observed.diagnosis().ofShortfall("web", goal));
          }
        };
    String failing = text(cluster, "at: [{time: 1m, that: running(web) == 99}]", steps);
    assertFalse(ScenarioRunner.run(read(failing), RunOptions.DEFAULT.watchedBy(observer)).held());
    return FactReason.decisive(reasons, List.of()).stream()
        .map(reason -> reason.kind().key())
        .collect(Collectors.joining("+"));
  }

  private static void assertPassesWithFix(Case known, ScenarioSpec failing)
      throws ScenarioException {
    String text = ScenarioWriter.write(failing.but().verdict(new ExpectedVerdict.Holds()).build());
    String fixed = text.replaceAll(known.cause(), known.fix());
    assertTrue(ScenarioRunner.run(read(fixed), RunOptions.DEFAULT).held(), fixed);
  }

  private static Case ofOption(String key, String option, String faults) {
    return new Case(
        key, option, option, "", text(SWARM, within(60), service(option + " nginx"), faults));
  }

  private static String service(String arguments) {
    return "{at: 5s, docker: service create -d --name web --constraint node.role==worker %s}"
        .formatted(arguments);
  }

  private static String kubectl(int seconds, String arguments) {
    return "{at: %ds, kubectl: %s}".formatted(seconds, arguments);
  }

  private static String within(int seconds) {
    return "eventually: [{after: 36s, within: %ds, that: running(web) == 1}]".formatted(seconds);
  }

  private static String text(String cluster, String expect, String... steps) {
    return """
    scenario: 1
    name: test
    cluster: {%s}
    images:
      gone: {missing: true}
      slow: {health: {healthy-after: 10m}}
    files:
      webhook.yaml: |
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingWebhookConfiguration
        metadata: {name: rules}
        webhooks:
          - name: pods.example.com
            failurePolicy: Fail
            sideEffects: None
            admissionReviewVersions: [v1]
            clientConfig: {service: {namespace: default, name: web}}
            rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
      stateful.yaml: |
        {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}},
         template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: nginx}]}}}}
      recreate.yaml: |
        {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {strategy: {type: Recreate}, selector: {matchLabels: {app: web}},
         template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: nginx}]}}}}
      probed.yaml: |
        {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}},
         template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: slow, readinessProbe: {httpGet: {port: 80}}}]}}}}
    steps: [%s]
    expect: {%s}
    """
        .formatted(cluster, String.join(", ", steps), expect);
  }

  private static ScenarioSpec read(String text) throws ScenarioException {
    return ScenarioRunner.reader().read("test", text);
  }
}
