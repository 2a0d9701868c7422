package dev.swarmsim.simulator.advice.kube.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.audit.AuditReport;
import dev.swarmsim.simulator.advice.audit.AuditedCopy;
import dev.swarmsim.simulator.advice.audit.Auditor;
import dev.swarmsim.simulator.advice.audit.CapacityReport;
import dev.swarmsim.simulator.advice.audit.ExaminedWeakness;
import dev.swarmsim.simulator.advice.audit.HarmRule;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Waiver;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.TestClusters;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.kube.imported.ClusterCapture;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.imported.DefaultCluster;
import dev.swarmsim.simulator.kube.imported.ImportedKinds;
import dev.swarmsim.simulator.kube.imported.ManifestSet;
import dev.swarmsim.simulator.kube.wire.ProcessTimers;
import dev.swarmsim.simulator.kubectl.text.ManifestYaml;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each planted weakness is found, confirmed and fixed, and a sound cluster has no finding. */
final class KubeAuditTest {
  /** A sound server. Each case patches its deployment, and adds objects. */
  private static final String WEB =
      """
      {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 3, selector: {matchLabels: {app: web}},
       template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: app, ports: [{containerPort: 80}],
       env: [{name: TOKEN, value: PLANTED}], readinessProbe: {tcpSocket: {port: 80}}}]}}}}
      """;

  private static final Map<String, String> EXTRAS =
      Map.ofEntries(
          Map.entry(
              "service",
              "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web},"
                  + " ports: [{port: 443, targetPort: 80}]}}"),
          Map.entry(
              "ingress",
              "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web}, spec:"
                  + " {defaultBackend: {service: {name: web, port: {number: 443}}}}}"),
          Map.entry(
              "budget",
              "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec:"
                  + " {minAvailable: 2, selector: {matchLabels: {app: web}}}}"),
          Map.entry(
              "twin",
              "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: zz}, spec:"
                  + " {maxUnavailable: 1, selector: {}}}"),
          Map.entry(
              "quota",
              "{apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, spec: {hard: {pods:"
                  + " 3}}}"),
          Map.entry(
              "claim",
              "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec:"
                  + " {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"),
          Map.entry(
              "shared",
              "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec:"
                  + " {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}"),
          Map.entry(
              "scaler",
              "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web},"
                  + " spec: {minReplicas: 2, maxReplicas: 5, scaleTargetRef: {apiVersion: apps/v1,"
                  + " kind: Deployment, name: web}}}"),
          Map.entry("custom", "{apiVersion: example.com/v1, kind: Widget, metadata: {name: w}}"),
          Map.entry(
              "hook",
              """
              {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: guard}, webhooks: [{name: guard.example.com,
               sideEffects: None, admissionReviewVersions: [v1], clientConfig: {service: {namespace: default, name: web}},
               rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]}]}
              """));

  private static final String VOLUME =
      "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]";

  private static String manifests(String spec, String pod, String extras) {
    Tree web = (Tree) ManifestYaml.read(WEB);
    web = web.put("spec", web.tree("spec").putAll((Tree) ManifestYaml.read("{" + spec + "}")));
    web =
        web.with(
            "spec.template.spec",
            web.tree("spec.template.spec")
                .putAll((Tree) ManifestYaml.read("{" + pod.replace("VOLUME", VOLUME) + "}")));
    web = extras.contains("stateful") ? web.put("kind", "StatefulSet") : web;
    return Stream.concat(
            Stream.of(web.toString()),
            Stream.of(extras.split(" ", -1)).map(EXTRAS::get).filter(Objects::nonNull))
        .collect(Collectors.joining("\n---\n"));
  }

  private static KubeRehearsal open(ScenarioSpec scenario) {
    return KubeRehearsal.open(scenario, () -> false);
  }

  private static AuditedCopy applied(String manifests) throws ManifestCheck.RejectedManifests {
    return ManifestCheck.of(
            Optional.empty(),
            Map.of("m.yaml", manifests),
            "default",
            KubeAuditTest::open,
            _ -> List.of("zone"))
        .after();
  }

  private static AuditReport check(AuditedCopy copy) {
    return new Auditor(new Auditor.Request(List.of(), List.of(), false), Runnable::run).check(copy);
  }

  private static List<String> ids(List<ExaminedWeakness> findings) {
    return findings.stream().map(one -> one.weakness().id()).toList();
  }

  /**
   * Imports the default cluster after manifests and kubectl commands, as a cluster of the user's
   * own.
   */
  private static AuditedCopy imported(
      String manifests, String commands, UnaryOperator<SortedMap<ApiKind, List<Tree>>> change)
      throws ManifestCheck.RejectedManifests {
    // Its nodes must not adapt to these manifests.
    ScenarioSpec plain =
        DefaultCluster.of(ManifestSet.read(Map.of(), "", HiddenValues.NONE)).spec("plain");
    KubeRehearsal run = open(applied(manifests).scenario().but().cluster(plain.cluster()).build());
    for (String line : commands.isEmpty() ? new String[0] : commands.split("; ", -1)) {
      KubePlayer.type(run, List.of(line.split(" ", -1)));
      run.settle();
    }
    KubeState state = run.state();
    var objects = new TreeMap<ApiKind, List<Tree>>();
    ImportedKinds.ALL.forEach(kind ->
        objects.put(
            kind,
            state.objects().all(kind).stream()
                .map(one -> one.without("metadata.resourceVersion"))
                .toList()));
    Instant now = Instant.EPOCH.plusNanos(ProcessTimers.EPOCH_NANOS + run.nowNanos());
    ClusterFile file =
        ClusterFile.of(
            new ClusterCapture(
                now,
                "v1.34.0",
                HiddenValues.NONE,
                change.apply(objects),
                new TreeMap<>(),
                List.of(),
                List.of()));
    return new KubeCopy(open(file.spec("imported")), List.of("zone"));
  }

  private static void assertOnlyFindingsAndFirstFix(
      AuditReport report, String ids, String command) {
    assertEquals(List.of(ids.split(" ", -1)), ids(report.findings()));
    assertEquals(List.of(), ids(report.undecided()));
    ExaminedWeakness first = report.findings().getFirst();
    ExaminedWeakness.Fix fix = first.fix().orElseThrow();
    assertTrue(
        fix.tried()
            && fix.remedy().commands().stream()
                .anyMatch(words -> String.join(" ", words).contains(command)),
        fix::toString);
    assertEquals(first.weakness().proof() instanceof Weakness.Trial, first.run().isPresent());
    assertFalse(report.advice("", _ -> "").data().toString().contains("PLANTED"));
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          drain-blocked:default/web | replicas: 2 | `` | budget | "maxUnavailable":1
          drain-blocked:default/zz | `` | `` | budget twin | delete pdb/zz
          webhook-deadlock:validating/guard | `` | `` | service hook | NotIn
          single-place:default/web | `` | nodeSelector: {kubernetes.io/hostname: w1} | `` | "kubernetes.io/hostname":null
          update-stuck:default/web | `` | `` | quota | "maxSurge":0
          update-stuck:default/web | `` | affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {app: web}}}]}} | `` | "maxSurge":0
          update-stuck:default/web volume-tied:default/web | replicas: 1 | VOLUME | claim | Recreate
          volume-tied:default/web | replicas: 1, strategy: {type: Recreate} | VOLUME | claim | NFS-SERVER
          update-gap:default/web | strategy: {type: Recreate} | `` | `` | RollingUpdate
          single-replica:default/web | replicas: 1 | `` | service ingress | --replicas 2
          no-replacement:default/web | replicas: 1 | `` | stateful | --force
          no-replacement:default/web | replicas: 1 | tolerations: [{operator: Exists, effect: NoExecute}] | `` | tolerationSeconds
          no-health-check:default/web | `` | containers: [{name: web, image: app, ports: [{containerPort: 80}]}] | service | readinessProbe
          """)
  void weaknessInManifestsIsFoundAndItsFixWorks(
      String ids, String spec, String pod, String extras, String fix) throws Exception {
    assertOnlyFindingsAndFirstFix(check(applied(manifests(spec, pod, extras))), ids, fix);
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          no-room:zone | replicas: 5, strategy: {rollingUpdate: {maxUnavailable: 1}} | containers: [{name: web, image: app, resources: {requests: {cpu: 10}}}] | `` | "cpu":"7500m"
          not-spread:default/web | replicas: 0 | `` | cordon w2 w3 w5 w6; scale deployment/web --replicas 2; uncordon w2 w3 w5 w6 | topologySpreadConstraints
          update-unfinished:default/web | `` | `` | patch deployment/web -p {"spec":{"template":{"metadata":{"annotations":{"swarmsim.dev/exits":"1"}}}}} | rollout undo
          not-running:default/web | `` | nodeSelector: {disk: ssd} | `` | label node/w1 disk=ssd
          """)
  void weaknessOfAnImportedClusterIsFoundAndItsFixWorks(
      String ids, String spec, String pod, String commands, String fix) throws Exception {
    assertOnlyFindingsAndFirstFix(
        check(imported(manifests(spec, pod, ""), commands, same -> same)), ids, fix);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          `` | `` | service ingress budget custom
          replicas: 1 | `` | service
          `` | VOLUME | shared
          `` | volumes: [{name: s, secret: {secretName: made-by-a-job}}], serviceAccountName: own | ``
          volumeClaimTemplates: [{metadata: {name: d}, spec: {storageClassName: gp3, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}] | `` | stateful budget
          """)
  @Tag("slow")
  void soundManifestsHaveNoFinding(String spec, String pod, String extras) throws Exception {
    AuditReport report = check(applied(manifests(spec, pod, extras)));

    assertEquals(List.of(), ids(report.findings()));
    assertFalse(report.isUndecided(Severity.LOW));
  }

  @Test
  void podThatNoDefaultNodeSuitsIsUndecided() throws Exception {
    AuditReport report =
        check(
            applied(
                manifests(
                    "",
                    "containers: [{name: web, image: app, resources: {requests: {cpu: 5000}}}]",
                    "")));

    assertEquals(List.of(), ids(report.findings()));
    assertEquals(List.of("not-running:default/web"), ids(report.undecided()));
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"1, ''", "10, no-room:zone"})
  void nodeAutoscalerMattersOnlyIfRoomIsShort(int cpus, String undecided) throws Exception {
    AuditReport report =
        check(
            imported(
                manifests(
                    "replicas: 5",
                    "containers: [{name: web, image: app, resources: {requests: {cpu: "
                        + cpus
                        + "}}}]",
                    ""),
                "label node/w1 karpenter.sh/nodepool=main",
                same -> same));

    assertEquals(List.of(), ids(report.findings()));
    assertEquals(undecided, String.join("", ids(report.undecided())));
    assertEquals(cpus > 1, report.advice("", _ -> "").verdict().contains("karpenter"));
  }

  @Test
  @Tag("slow")
  void budgetsThatWereNotReadLeaveTheirRuleUndecided() throws Exception {
    AuditReport report =
        check(
            imported(
                manifests("", "", ""),
                "",
                objects -> {
                  objects.remove(ApiKind.BUDGET);
                  return objects;
                }));

    assertEquals(List.of("drain-blocked:cluster"), ids(report.undecided()));
  }

  @Test
  void exactlyAsManyReplicasFitAsTheCapacitySays() throws Exception {
    AuditedCopy copy =
        applied(
            manifests(
                "", "containers: [{name: web, image: app, resources: {requests: {cpu: 3}}}]", ""));
    CapacityReport.WorkloadFit fit = copy.capacity().orElseThrow().workloads().getFirst();
    copy.type(List.of("scale", "deployment/web", "--replicas", "40"));
    copy.settle();

    assertEquals(
        List.of(27L, "CPU", 17L),
        List.of(fit.more(), fit.limit(), fit.after().orElseThrow().more()));
    assertTrue(copy.suspects().getFirst().text().contains("has 30 of 40 pods"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {apiVersion: v1, kind: Secret, metadata: {name: s}, stringData: {a: *PLANTED}} | not valid YAML
          {apiVersion: v1, kind: ConfigMap, metadata: {name: s}, dta: {a: PLANTED}} | unknown field
          {apiVersion: v1, kind: Pod, metadata: {name: s}, spec: {containers: [{name: A, image: a, args: [PLANTED]}]}} | Invalid value: "A"
          {apiVersion: v1, kind: Pod, metadata: {name: s, creationTimestamp: PLANTED}} | date is malformed
          {apiVersion: policy/v1beta1, kind: PodDisruptionBudget, metadata: {name: s}} | no matches for kind
          {password: PLANTED} | kind is not set
          """)
  void invalidManifestIsRejectedWithoutItsValues(String manifest, String error) {
    String message =
        assertThrows(ManifestCheck.RejectedManifests.class, () -> applied(manifest)).getMessage();

    assertTrue(message.contains(error) && !message.contains("PLANTED"), message);
  }

  @Test
  void emptyInputIsNoSoundApplication() {
    assertThrows(RehearsalException.class, () -> applied("# Source: a.yaml\n---\n"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {apiVersion: v1, kind: PersistentVolume, metadata: {name: s}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], nfs: {server: a, path: "PLANTED: x"}}} | spec.nfs.path
          {apiVersion: v1, kind: Service, metadata: {name: s, annotations: {"PLANTED/a/b": c}}, spec: {ports: [{port: 80}]}} | metadata.annotations
          """)
  void rejectionHidesValuesAlsoOnAClusterWithoutAKey(String manifest, String field) {
    String message =
        assertThrows(
                ManifestCheck.RejectedManifests.class,
                () ->
                    ManifestCheck.of(
                        Optional.of(TestClusters.cluster(TestClusters.budget("web", 1))),
                        Map.of("m.yaml", manifest),
                        "default",
                        KubeAuditTest::open,
                        _ -> List.of()))
            .getMessage();

    assertTrue(message.contains(field) && !message.contains("PLANTED"), message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Rollout | template: {spec: {containers: [{name: a}]}} | true
          Kafka | kafka: {replicas: 3} | true
          RabbitmqCluster | | true
          ScaledObject | scaleTargetRef: {name: web} | true
          ServiceMonitor | endpoints: [{port: web}], selector: {matchLabels: {app: web}} | false
          Certificate | secretName: web, privateKey: {algorithm: RSA, size: 2048} | false
          ClusterPolicy | rules: [{validate: {pattern: {spec: {containers: [{image: a}]}}}}] | false
          """)
  void customResourceBesideAWorkloadMattersIfItDecidesOnPods(
      String kind, String spec, boolean undecided) throws Exception {
    String custom =
        "{apiVersion: example.com/v1, kind: %s, metadata: {name: a}, spec: {%s}}"
            .formatted(kind, Objects.toString(spec, ""));

    assertEquals(
        undecided
            ? List.of("the controller of " + kind + ", which does not run on the copy")
            : List.of(),
        applied(manifests("", "", "") + "\n---\n" + custom).suspects().stream()
            .flatMap(one -> one.dependsOn().stream())
            .toList());
  }

  @Test
  void podsThatShareADiskAreNeitherSpreadNorRecreated() throws Exception {
    List<Weakness> found =
        applied(manifests("", "VOLUME", "claim")).suspects().stream()
            .filter(one -> !one.id().startsWith("volume-tied"))
            .toList();

    assertEquals(
        List.of("update-stuck:default/web", "not-spread:default/web"),
        found.stream().map(Weakness::id).toList());
    found.forEach(one -> assertEquals(List.of(), one.remedies().get()));
  }

  @Test
  @Tag("slow")
  void podsThatNeedAnAbsentControllerAreUndecided() throws Exception {
    AuditReport report =
        check(applied(manifests("", "resourceClaims: [{name: gpu, resourceClaimName: gpu}]", "")));

    assertEquals(List.of("update-stuck:cluster"), ids(report.undecided()));
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          no-route:default/web.service | service | patch service/web -p {"spec":{"selector":{"app":"wep"}}}
          no-route:default/web.service | service ingress | patch service/web -p {"spec":{"ports":[{"port":443,"targetPort":"web"}]}}
          no-route:default/web.ingress | service ingress | delete service/web
          cannot-restart:default/web | `` | label namespace/default pod-security.kubernetes.io/enforce=restricted
          no-effect:default/web.budget | budget | patch pdb/web -p {"spec":{"selector":{"matchLabels":{"app":"wep"}}}}
          no-effect:default/web.autoscaler | scaler | ``
          never-finishes:default/web no-effect:default/web.autoscaler | scaler budget | ``
          never-finishes:default/web no-effect:default/web.autoscaler | scaler quota | patch quota/q -p {"spec":{"hard":{"pods":"4"}}}
          """)
  void harmWithoutAKnownFixIsStillAFinding(String ids, String extras, String commands)
      throws Exception {
    assertEquals(
        List.of(ids.split(" ", -1)),
        ids(check(imported(manifests("", "", extras), commands, same -> same)).findings()));
  }

  @Test
  @Tag("slow")
  void oneCauseIsOneEntry() throws Exception {
    String web = manifests("", "", "");
    AuditReport report =
        check(
            imported(
                web + "\n---\n" + web.replace("web", "api"),
                "label namespace/default pod-security.kubernetes.io/enforce=restricted",
                same -> same));
    List<Block> blocks = report.advice("", _ -> "").blocks();
    assertEquals(
        List.of("cannot-restart:default/api", "cannot-restart:default/web"),
        ids(report.findings()));
    assertTrue(blocks.toString().contains("The same cause affects default/web."));
    assertFalse(blocks.contains(new Block.Heading("cannot-restart:default/web (high)")));
  }

  @Test
  void gapOfASingleWorkerIsCountedAndFailsNothing() throws Exception {
    AuditReport report = check(applied(manifests("replicas: 1", "", "")));
    assertFalse(report.hasFinding(Severity.LOW));
    Advice advice = report.advice("", _ -> "");
    assertTrue(advice.blocks().toString().contains("Not reported: 1 harm that a sound cluster"));
    assertTrue(
        advice
            .data()
            .get("accepted")
            .toString()
            .matches(".*=gap, .*default/web.*seconds=3\\d\\d\\b.*"),
        advice.data().get("accepted")::toString);
  }

  @Test
  @Tag("slow")
  void harmOfAnEventIsWaivedOrOldLikeAnyFinding() throws Exception {
    AuditedCopy copy = imported(manifests("", "", "ingress"), "", same -> same);
    List<Waiver> waivers =
        List.of(Waiver.parse("no-route:default/* is next week's", HarmRule.after()));
    Advice waived =
        new Auditor(new Auditor.Request(List.of(), waivers, false), Runnable::run)
            .check(copy)
            .advice("", _ -> "");
    Advice old =
        new Auditor(new Auditor.Request(List.of(), List.of(), false), Runnable::run)
            .checkChange(copy, copy.fresh(), List.of())
            .advice("", _ -> "");
    assertEquals("No findings. Waived: 1.", waived.verdict());
    assertEquals("No new findings. As before: 1.", old.verdict());
  }

  @Test
  @Tag("slow")
  void claimThatIsBeingDeletedIsTheOnlyFindingOfItsHarms() throws Exception {
    assertEquals(
        List.of("claim-deleted:default/data"),
        ids(
            check(
                    imported(
                        manifests("", "VOLUME", "shared"),
                        "delete pvc/data --wait=false",
                        same -> same))
                .findings()));
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"40, 1, true", "40, 30, false", "4, 1, false"})
  void onlyFrequentAndRecentCrashesAreAFinding(int restarts, int hoursAgo, boolean found)
      throws Exception {
    IntFunction<String> ago =
        hours -> Times.format(ProcessTimers.EPOCH_NANOS - hours * 60L * Times.MINUTE);
    UnaryOperator<Tree> crashed =
        pod ->
            pod.with("metadata.creationTimestamp", ago.apply(72))
                .edit(
                    "status.containerStatuses",
                    status ->
                        status
                            .put("restartCount", restarts)
                            .with(
                                "lastState.terminated",
                                Tree.of(
                                    "exitCode",
                                    137,
                                    "reason",
                                    "OOMKilled",
                                    "finishedAt",
                                    ago.apply(hoursAgo))));
    AuditedCopy copy =
        imported(
            manifests("", "", ""),
            "",
            objects -> {
              objects.put(ApiKind.POD, objects.get(ApiKind.POD).stream().map(crashed).toList());
              return objects;
            });
    assertEquals(found ? List.of("crashes:default/web") : List.of(), ids(check(copy).findings()));
  }

  /** An undo would end the stuck rollout, but the service selects only the new version. */
  @Test
  @Tag("slow")
  void fixThatBreaksARouteIsNotOffered() throws Exception {
    AuditedCopy copy =
        imported(
            manifests("", "", "service"),
            "patch deployment/web -p"
                + " {\"spec\":{\"template\":{\"metadata\":{\"labels\":{\"v\":\"2\"}},\"spec\":{\"nodeSelector\":{\"kubernetes.io/hostname\":\"w1\"},\"containers\":[{\"name\":\"web\",\"ports\":[{\"containerPort\":80,\"hostPort\":80}]}]}}}};"
                + " patch service/web -p {\"spec\":{\"selector\":{\"v\":\"2\"}}}",
            same -> same);
    ExaminedWeakness stuck = check(copy).findings().getFirst();
    assertTrue(stuck.weakness().remedies().get().toString().contains("undo"));
    assertEquals(Optional.empty(), stuck.fix());
  }

  @Test
  @Tag("slow")
  void webhookOnBindingsDeadlocksToo() throws Exception {
    assertOnlyFindingsAndFirstFix(
        check(applied(manifests("", "", "service hook").replace("[pods]", "[pods/binding]"))),
        "webhook-deadlock:validating/guard",
        "NotIn");
  }
}
