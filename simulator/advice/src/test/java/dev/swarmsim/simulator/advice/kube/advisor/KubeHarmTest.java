package dev.swarmsim.simulator.advice.kube.advisor;

import static dev.swarmsim.simulator.advice.kube.advisor.Questions.each;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.kube.maintenance.KubeUpkeep;
import dev.swarmsim.simulator.advice.kube.plan.KubePlanner;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.kube.rehearsal.TestClusters;
import dev.swarmsim.simulator.advice.kube.survive.KubeLosses;
import dev.swarmsim.simulator.advice.maintenance.Attempt;
import dev.swarmsim.simulator.advice.maintenance.NodeSafety;
import dev.swarmsim.simulator.advice.maintenance.RebootOrder;
import dev.swarmsim.simulator.advice.plan.PlanRequest;
import dev.swarmsim.simulator.advice.survive.LossRun;
import dev.swarmsim.simulator.advice.survive.Losses;
import dev.swarmsim.simulator.advice.swarm.rehearsal.TestSwarms;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The harms that a count of ready pods does not show. */
class KubeHarmTest {
  private static final String SHOP =
      """
      ---
      {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
      ---
      {apiVersion: v1, kind: ServiceAccount, metadata: {name: web, namespace: shop}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: prices, namespace: shop}, data: {a: b}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: unused, namespace: shop}}
      ---
      {apiVersion: v1, kind: ResourceQuota, metadata: {name: q, namespace: shop}, spec: {hard: {pods: 9}}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop}, spec: {selector: {app: web}, ports: [{port: 80, targetPort: http}]}}
      ---
      {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web, namespace: shop},
        spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}}
      ---
      {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: web, namespace: shop},
        spec: {podSelector: {}, ingress: [{}]}}
      ---
      {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: shop}, spec: {replicas: 2, selector: {matchLabels: {app: web}},
        template: {metadata: {labels: {app: web}}, spec: {serviceAccountName: web, containers: [{name: web, image: app,
          ports: [{name: http, containerPort: 8080}], envFrom: [{configMapRef: {name: prices}}]}]}}}}
      ---
      {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, namespace: shop}, spec: {selector: {matchLabels: {app: db}},
        persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete},
        volumeClaimTemplates: [{metadata: {name: d}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}],
        template: {metadata: {labels: {app: db}}, spec: {nodeSelector: {kubernetes.io/hostname: w1}, containers: [{name: db, image: app}]}}}}
      ---
      {apiVersion: batch/v1, kind: CronJob, metadata: {name: report, namespace: shop}, spec: {schedule: "0 3 29 2 *", jobTemplate: {spec: {
        template: {spec: {restartPolicy: Never, nodeSelector: {kubernetes.io/hostname: w3}, containers: [{name: r, image: app}]}}}}}}
      """;

  private static final ScenarioSpec CLUSTER = TestClusters.imported(SHOP, _ -> {}).spec("copy");

  private static String harms(KubeRehearsal copy, String line) {
    return KubePlanner.plan(copy, PlanRequest.of(List.of(line.split(" ", -1)), Map.of(), false))
        .harms()
        .stream()
        .map(Harm::key)
        .collect(Collectors.joining(", "))
        .replace("shop/", "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          delete configmap unused | ''
          delete deployment web | ''
          scale deployment web --replicas=0 | ''
          scale statefulset db --replicas=0 | ''
          delete ingress web | ''
          cordon w2 | ''
          delete configmap prices | replacement deployment web
          delete serviceaccount web | replacement deployment web
          patch quota q -p {"spec":{"hard":{"pods":"3"}}} | replacement cronjob report
          cordon w1 | replacement statefulset db
          cordon w3 | replacement cronjob report
          patch service web -p {"spec":{"selector":null}} | replacement deployment web
          patch service web -p {"spec":{"selector":{"app":"wep"}}} | route ingress web, route service web
          patch service web -p {"spec":{"ports":[{"port":80,"targetPort":81}]}} | route ingress web, route service web
          patch service web -p {"spec":{"ports":[{"port":80,"targetPort":8080}]}} | ''
          patch networkpolicy web -p {"spec":{"ingress":null}} | route ingress web, route service web
          delete service web | route ingress web
          delete namespace shop | data-deleted claim d-db-0
          delete statefulset db | data-deleted claim d-db-0
          delete node w1 | replicas statefulset db
          """)
  void planNamesExactlyWhatBecomesWorse(String line, String harms) {
    assertEquals(harms, harms(TestClusters.open(CLUSTER), line + " -n shop"));
  }

  @Test
  void deletionOfAClaimInUseNeverEnds() {
    assertTrue(
        harms(TestClusters.open(CLUSTER), "delete pvc d-db-0 -n shop")
            .startsWith("progress persistentvolumeclaim d-db-0"));
  }

  @Test
  void podThatCouldNotStartBeforeIsNotBlamedOnAChange() {
    KubeRehearsal copy = TestClusters.open(CLUSTER);
    copy.type(List.of("delete", "configmap", "prices", "-n", "shop"));
    copy.settle();
    assertEquals("", harms(copy, "delete configmap unused -n shop"));
  }

  @Test
  void computedLossKnowsThatAReplacementCannotStart() {
    var losses =
        new KubeLosses(Questions.copy(SHOP, objects -> objects.put(ApiKind.CONFIG_MAP, List.of())));
    String node =
        Pods.node(losses.state().ready(new KubeWorkload("Deployment", "shop", "web")).getFirst());
    assertTrue(
        losses
            .outcomes(Losses.named(losses.state(), List.of(node)))
            .getFirst()
            .harm()
            .contains("shop/web 1/2"));
  }

  @Test
  void nodeWithAFinalizerIsAssumedToGo() {
    Advice advice =
        NodeSafety.of(
            new KubeUpkeep(),
            Questions.copy(
                SHOP,
                each(
                    ApiKind.NODE,
                    node -> node.with(Owners.FINALIZERS, List.of("example.com/node")))),
            "w2",
            List.of(NodeSafety.Operation.REMOVE),
            Times.MINUTE,
            OptionalInt.of(1));
    assertEquals("remove: caution.", advice.verdict());
    Questions.assertSays("example.com/node is assumed to let w2 go", advice);
  }

  @Test
  void safeSaysThatAnEvictedPodReturns() {
    Advice advice =
        Questions.drain(
            Questions.copy(
                TestClusters.deployment("web", 1, "100m", ", nodeName: w1")
                    .replace(
                        "name: main,",
                        "name: main, lifecycle: {preStop: {sleep: {seconds: 25}}},")));
    Questions.assertSays("evicted pods return to w1", advice);
    assertFalse(Questions.text(advice).contains(Attempt.HANGS));
  }

  @Test
  void gapLastsAsLongAsTheImportedPodTookToStart() {
    String web =
        TestClusters.deployment("web", 1, "100m", "")
            .replace("name: main,", "name: main, readinessProbe: {tcpSocket: {port: 80}},");
    KubeRehearsal copy =
        Questions.copy(
            web,
            each(
                ApiKind.POD,
                pod ->
                    pod.edit(
                        "status.containerStatuses",
                        status ->
                            status.with(
                                "state.running.startedAt",
                                Times.format(
                                    Times.parse(
                                            Conditions.find(pod, "ContainersReady")
                                                .text("lastTransitionTime"))
                                        - 7 * Times.MINUTE)))));
    Harm gap =
        KubePlanner.plan(
                copy, PlanRequest.of(List.of("delete", "pod", "-l", "app=web"), Map.of(), false))
            .harms()
            .getFirst();
    assertEquals(Harm.Kind.GAP, gap.kind());
    // The probe has a period of 10 s.
    assertEquals(420, (double) Prose.seconds(gap.extent().gapNanos()), 10);
  }

  @Test
  void webhookIsNeededEvenIfItsWorkloadIsRemoved() {
    KubeRehearsal copy =
        Questions.copy(
            TestClusters.deployment("hook", 1, "100m", "")
                + "---\n"
                + "{apiVersion: v1, kind: Service, metadata: {name: hook}, spec: {selector: {app:"
                + " hook}, ports: [{port: 443}]}}",
            objects ->
                objects.put(
                    ApiKind.VALIDATING_WEBHOOKS, List.of(TestClusters.webhook("pods/binding"))));
    assertEquals(
        "route webhook gate.example.com", harms(copy, "scale deployment hook --replicas=0"));
  }

  @Test
  @Tag("slow")
  void computedGapsOfALostZoneCoverThoseOfItsRun() {
    String manifests =
        IntStream.range(0, 16)
            .mapToObj(i -> TestClusters.deployment("app" + i, 1, "500m", ""))
            .collect(Collectors.joining());
    ScenarioSpec zones =
        TestSwarms.read(
            "{scenario: 1, name: t, cluster: {orchestrator: kubernetes, managers: 1, workers:"
                + " {count: 16, cpu: 2, zones: [a, b]}}}");
    var losses =
        new KubeLosses(
            TestClusters.open(
                TestClusters.cluster(manifests).but().cluster(zones.cluster()).build()));
    LossRun run = losses.run(Losses.named(losses.state(), List.of("zone=a")));
    // The last heartbeat is up to 10 s old, the monitor looks every 5 s, and a pull takes a few
    // more. Eight nodes take 70 s.
    assertEquals(
        (double) Prose.seconds(Collections.max(run.outcome().gapNanos().values())),
        (double) Prose.seconds(Collections.max(run.expected().gapNanos().values())),
        20);
  }

  /** The pods of db can leave w1 only for w2, which is full until its own drain. */
  @Test
  @Tag("slow")
  void rebootsTriesABlockedNodeAgainAtTheEnd() {
    String db =
        ", affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution:"
            + " {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator:"
            + " In, values: [w1, w2]}]}]}}}";
    KubeRehearsal run =
        TestClusters.open(
            TestClusters.cluster(
                TestClusters.deployment("db", 0, "900m", db)
                    + TestClusters.budget("db", 1)
                    + TestClusters.deployment("noisy", 0, "600m", "")));
    for (String line :
        List.of(
            "cordon w2 w3",
            "scale deployment db --replicas=2",
            "uncordon w2",
            "scale deployment noisy --replicas=3",
            "uncordon w3")) {
      run.type(List.of(line.split(" ", -1)));
      run.settle();
    }
    Advice advice =
        RebootOrder.of(
            new KubeUpkeep(), run.reopen(run.scenario()), Times.MINUTE, OptionalInt.of(1));
    Questions.assertSays("4. w1", advice);
    assertFalse(Questions.text(advice).contains(Attempt.HANGS));
  }

  @Test
  void serviceWithoutASelectorMayStillNameTheOldPods() {
    assertEquals(
        List.of("whatever updates the endpoints of the service shop/web, which has no selector"),
        Questions.plan(
                Questions.copy(SHOP, each(ApiKind.SERVICE, one -> one.without("spec.selector"))),
                List.of("rollout", "restart", "deployment/web", "-n", "shop"),
                Map.of())
            .undecided());
  }
}
