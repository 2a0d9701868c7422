package dev.swarmsim.simulator.advice.kube.advisor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.kube.audit.ManifestCheck;
import dev.swarmsim.simulator.advice.kube.maintenance.KubeUpkeep;
import dev.swarmsim.simulator.advice.kube.plan.KubePlanner;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.kube.rehearsal.TestClusters;
import dev.swarmsim.simulator.advice.kube.survive.KubeLosses;
import dev.swarmsim.simulator.advice.maintenance.NodeSafety;
import dev.swarmsim.simulator.advice.plan.Plan;
import dev.swarmsim.simulator.advice.plan.PlanRequest;
import dev.swarmsim.simulator.advice.survive.Loss;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeDataTest {
  private static final String SHOP =
      """
      ---
      {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
      ---
      {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: b}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: 5432}]}}
      ---
      {apiVersion: apps/v1, kind: Deployment, metadata: {name: db}, spec: {strategy: {type: Recreate}, selector: {matchLabels: {app: db}},
        template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "postgres:16",
          volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}, {name: work, mountPath: /work}]}],
          volumes: [{name: data, persistentVolumeClaim: {claimName: a}}, {name: work, emptyDir: {}}]}}}}
      ---
      {apiVersion: apps/v1, kind: Deployment, metadata: {name: loose}, spec: {selector: {matchLabels: {app: loose}},
        template: {metadata: {labels: {app: loose}}, spec: {containers: [{name: db, image: own, envFrom: [{secretRef: {name: key, optional: true}}],
          volumeMounts: [{name: d, mountPath: /var/lib/mysql}]}], volumes: [{name: d, emptyDir: {}}]}}}}
      ---
      {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: slow}, spec: {selector: {matchLabels: {app: slow}}, updateStrategy: {type: OnDelete},
        volumeClaimTemplates: [{metadata: {name: s}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}],
        template: {metadata: {labels: {app: slow}}, spec: {containers: [{name: db, image: "app:1", volumeMounts: [{name: s, mountPath: /srv}]}]}}}}
      """;

  private static final ScenarioSpec CLUSTER = TestClusters.imported(SHOP, _ -> {}).spec("copy");

  private static String brief(List<Harm> harms) {
    return harms.stream()
        .filter(harm -> harm.concernsFiles() || harm.is(Harm.Kind.ROUTE))
        .map(harm ->
            Prose.word(harm.kind())
                + " "
                + harm.subject().name().replace("default/", "")
                + (harm.isCertain() ? "" : "?"))
        .collect(Collectors.joining(", "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          postgres:16 | postgres:16.1 | ''
          claimName: a | claimName: b | data-lost db
          persistentVolumeClaim: {claimName: a} | emptyDir: {} | data-lost db
          name: data | name: renamed | ''
          postgresql/data} | postgresql/data, subPath: new} | data-lost db
          /var/lib/postgresql/data | /var/lib/postgres | data-lost db
          strategy: {type: Recreate} | replicas: 2 | data-shared db
          image: own | image: own2 | data-lost loose
          app:1 | app:2 | ''
          mountPath: /srv | mountPath: /opt | data-lost slow
          ports: [{port | internalTrafficPolicy: Local, ports: [{port | route db?
          """)
  void changedManifestMustKeepDataAndRoutes(String old, String changed, String harms) {
    var request =
        PlanRequest.of(
            List.of("apply", "-f", "new.yaml"),
            Map.of("new.yaml", SHOP.replace(old, changed)),
            false);
    Plan plan = KubePlanner.plan(TestClusters.open(CLUSTER), request);

    assertEquals(List.of(), plan.errors());
    assertEquals(harms, brief(plan.harms()));
  }

  @Test
  void emptyDirOutlastsARebootAndNotTheLossOfItsNode() {
    KubeRehearsal copy = TestClusters.open(CLUSTER);
    Tree node =
        copy.state()
            .node(
                Pods.node(
                    copy.state()
                        .ready(new KubeWorkload("Deployment", "default", "loose"))
                        .getFirst()));
    var loss = new Loss<>(Loss.NODE, List.of(node.name()), List.of(node));

    assertEquals(
        "data-lost loose", brief(new KubeLosses(copy, Map.of()).outcomes(loss).getFirst().harms()));
    assertEquals(
        "",
        brief(
            new KubeUpkeep()
                .attempt(copy, node, NodeSafety.Operation.REBOOT, Times.MINUTE)
                .harms()));
  }

  @Test
  void summarySaysThatEgressIsNotJudged() {
    String policy =
        "---\n"
            + "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: p}, spec:"
            + " {podSelector: {}, policyTypes: [Egress]}}";
    String verdict = Questions.plan(TestClusters.open(CLUSTER), policy).verdict();

    assertTrue(verdict.contains("Effect not judged: networkpolicy default/p (egress"), verdict);
  }

  @Test
  void patchOfAnUnreadSecretIsUndecided() {
    String secret =
        "---\n{apiVersion: v1, kind: Secret, metadata: {name: key}, stringData: {a: b}}\n";
    KubeRehearsal copy = Questions.copy(secret + SHOP.replace(", optional: true", ""));
    List<String> words =
        List.of(
            "patch",
            "secret",
            "key",
            "--type=json",
            "-p",
            "[{\"op\":\"remove\",\"path\":\"/data/a\"}]");
    Plan plan = KubePlanner.plan(copy, PlanRequest.of(words, Map.of(), false));

    assertEquals(List.of(), plan.errors());
    assertFalse(plan.doubts().isEmpty());
  }

  @Test
  void stoppedDatabaseMustGetItsClaimBack() {
    KubeRehearsal copy = TestClusters.open(CLUSTER);
    copy.type(List.of("scale", "deployment", "db", "--replicas=0"));
    copy.settle();
    String changed =
        SHOP.replace("claimName: a", "claimName: b")
            .replace("{strategy:", "{replicas: 1, strategy:");

    Questions.assertSays(
        "Harm: default/db starts without its data.",
        Questions.plan(copy.reopen(copy.scenario()), changed));
  }

  @Test
  void checkOfManifestsSeesAnotherClaim() throws ManifestCheck.RejectedManifests {
    Map<String, String> files = Map.of("new.yaml", SHOP.replace("claimName: a", "claimName: b"));
    ManifestCheck applied =
        ManifestCheck.of(
            Optional.of(CLUSTER), files, "default", TestClusters::open, _ -> List.of());

    assertEquals("data-lost db", brief(applied.harms()));
  }

  @Test
  void dataThatEndsWithItsWorkloadIsNamed() {
    Questions.assertSays(
        "Harm: default/loose keeps no files",
        Questions.plan(
            TestClusters.open(CLUSTER),
            List.of("scale", "deployment", "loose", "--replicas=0"),
            Map.of()));
  }
}
