package dev.swarmsim.simulator.kube.imported;

import static dev.swarmsim.simulator.kube.imported.SavedCluster.WEB_ON_W1;
import static dev.swarmsim.simulator.kube.imported.SavedCluster.yaml;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.SimAnnotations;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.KubeRun;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import dev.swarmsim.simulator.kube.plugin.KubeCluster;
import dev.swarmsim.simulator.kube.wire.ProcessTimers;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ContainerFault;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.Step;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The copy of an imported cluster. A violated invariant fails each of these tests. */
class ImportedCopyTest {
  private static final String LONG_AGO = "2026-12-27T16:53:02Z";

  /** Without the lost node, nothing is about to change. */
  private final SavedCluster shop =
      SavedCluster.shop()
          .without("Node|Pod", "w4|agent-xk94k")
          .edit("Pod", "unready.*", pod -> pod.with("spec.nodeName", "w3"));

  private final Map<String, String> files = new TreeMap<>();
  private WorldStage stage;

  private void start(ClusterFile file, long seed) {
    stage = KubeRun.open(file.spec("copy"), RunOptions.DEFAULT.withSeed(seed));
  }

  private void start(SavedCluster saved) {
    start(saved.imported(), 1);
  }

  private WorldStage.Printed type(String line) {
    return stage
        .commands(new ScenarioFiles(new TreeMap<>(files), Optional.empty()))
        .run("kubectl", "cp1", line, 3 * Times.MINUTE);
  }

  private String kubectl(String line) {
    WorldStage.Printed printed = type(line);
    assertEquals(0, printed.exitCode(), printed.stderr());
    return printed.stdout();
  }

  private List<Tree> all(ApiKind kind) {
    return List.copyOf(KubeCluster.of(stage.cluster()).software().objects().all(kind));
  }

  private List<Tree> pods(String prefix) {
    return all(ApiKind.POD).stream().filter(pod -> pod.name().startsWith(prefix)).toList();
  }

  private static List<String> states(List<Tree> pods) {
    return pods.stream()
        .map(pod ->
            List.of(
                    pod.name(),
                    pod.uid(),
                    Pods.node(pod),
                    pod.text("status.phase"),
                    pod.text("status.podIP"),
                    Pods.isReady(pod),
                    pod.isDeleting(),
                    ObservedPrograms.statuses(pod).stream()
                        .map(one -> one.number("restartCount") + " " + one.tree("state").keys())
                        .toList())
                .toString())
        .sorted()
        .toList();
  }

  /** Starts a copy, and compares its pods with the imported ones after each change. */
  private void assertRests(ClusterFile file, long seed) {
    start(file, seed);
    List<String> imported = states(file.capture().all(ApiKind.POD));
    long endNanos = stage.nowNanos() + 10 * Times.MINUTE;
    var software = KubeCluster.of(stage.cluster()).software();
    software
        .events()
        .listen(
            new PlaneListener() {
              @Override
              public void committed(CommittedChange change) {
                if (change.kind() == ApiKind.POD && stage.nowNanos() < endNanos) {
                  assertEquals(imported, states(pods("")));
                }
              }
            });
    stage.runTo(endNanos);
    assertEquals(imported, states(pods("")));
    assertEquals(
        List.of(),
        all(ApiKind.EVENT).stream()
            .map(event -> event.text("reason"))
            .filter(reason ->
                reason.matches(
                    "Started|Killing|Scheduled|SuccessfulCreate|NodeNotReady|ScalingReplicaSet"))
            .toList());
  }

  private static Tree withStatus(Tree pod, String phase, String status) {
    return pod.with("status.phase", phase)
        .with("status.conditions", List.of(Tree.of("type", "Ready", "status", "False")))
        .with("status.containerStatuses", List.of(yaml(status).put("name", "main")));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void untouchedCopyKeepsItsPodsAsTheyWere(long seed) {
    assertRests(shop.imported(), seed);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ReplicaSet",
        "Deployment|StatefulSet|DaemonSet|Job",
        "ControllerRevision",
        "ConfigMap|ServiceAccount|Persistent.*|StorageClass"
      })
  void unknownKindsRestartNothing(String kinds) {
    assertRests(shop.without(kinds, ".*").imported(), 1);
  }

  @Test
  void ownerOfAnotherControllerKeepsItsPods() {
    Tree rollout =
        yaml(
            "{apiVersion: argoproj.io/v1alpha1, kind: Rollout, name: web, uid: u, controller:"
                + " true}");

    assertRests(
        shop.without("Deployment", "web")
            .edit("ReplicaSet", "web.*", set -> set.with(Owners.PATH, List.of(rollout)))
            .imported(),
        1);
  }

  @Test
  void deletedConfigMapStopsOnlyNewPods() {
    Tree volume = yaml("{name: config, configMap: {name: web}}");
    assertRests(
        shop.without("ConfigMap", "web")
            .edit("Pod", "web.*", pod -> pod.plus("spec.volumes", volume))
            .imported(),
        1);

    kubectl("delete pod " + WEB_ON_W1);
    stage.runFor(Times.MINUTE);

    assertTrue(kubectl("get pods -l app=web").contains("CreateContainerConfigError"));
  }

  @Test
  void hiddenControlPlaneIsNoNode() {
    ClusterFile file =
        shop.without("Node|Pod", "cp1|agent-kwjsh")
            .edit("Node", ".*", node -> node.without("spec"))
            .edit(
                "Service",
                "web",
                web ->
                    web.with("spec.clusterIP", "172.20.0.9")
                        .with("spec.clusterIPs", List.of("172.20.0.9")))
            .imported();

    assertRests(file, 1);

    assertEquals(List.of("cp1", "cp2", "cp3", "w1", "w2", "w3"), stage.names());
    assertEquals(List.of("w1", "w2", "w3"), all(ApiKind.NODE).stream().map(Tree::name).toList());
    kubectl("label service web a=b");
  }

  @Test
  void newPodGetsNoAddressThatAnotherNodeHas() {
    start(
        shop.edit(
            "Pod", "db-0", pod -> pod.with("status.podIP", "10.244.1.5").without("status.podIPs")));

    kubectl("scale deployment unready --replicas 15");
    stage.runFor(Times.MINUTE);

    assertEquals(
        1, pods("").stream().filter(pod -> pod.text("status.podIP").equals("10.244.1.5")).count());
  }

  @Test
  void crashLoopContinuesAlsoInAReplacement() {
    start(
        shop.edit(
            "Pod",
            "db-0",
            pod ->
                withStatus(
                    pod,
                    "Running",
                    "{restartCount: 40, state: {waiting: {reason: CrashLoopBackOff}}, lastState:"
                        + " {terminated: {exitCode: 3, startedAt: '2026-12-27T17:11:20Z',"
                        + " finishedAt: '2026-12-27T17:11:20Z'}}}")));
    assertTrue(kubectl("get pod db-0").matches("(?s).*0/1 +(CrashLoopBackOff|Error) +4[01] .*"));

    stage.runFor(10 * Times.MINUTE);
    Tree status = ObservedPrograms.status(pods("db").getFirst(), "main");
    assertTrue(status.number("restartCount") > 41);
    assertEquals(3, status.number("lastState.terminated.exitCode"));

    kubectl("delete pod db-0");
    stage.runFor(Times.MINUTE);
    assertFalse(Pods.isReady(pods("db").getFirst()));

    kubectl("set image statefulset/db main=postgres:18");

    kubectl("delete pod db-0");
    stage.runFor(Times.MINUTE);
    assertTrue(Pods.isReady(pods("db").getFirst()));
  }

  @Test
  void secretThatAPodReportsAsMissingIsMissing() {
    start(
        shop.edit(
            "Pod",
            "web.*",
            pod ->
                withStatus(
                    pod,
                    "Pending",
                    "{state: {waiting: {reason: CreateContainerConfigError, message: 'secret"
                        + " \"web\" not found'}}}")));
    stage.runFor(5 * Times.MINUTE);
    assertTrue(kubectl("get pod " + WEB_ON_W1).contains("CreateContainerConfigError"));

    kubectl("create secret generic web --from-literal key=a");
    stage.runFor(2 * Times.MINUTE);

    assertTrue(pods("web").stream().allMatch(Pods::isReady));
  }

  @Test
  void secretVolumeThatNoPodGetsIsMissing() {
    Tree volume = yaml("{name: tls, secret: {secretName: tls}}");
    start(
        shop.edit(
            "Pod",
            WEB_ON_W1,
            pod ->
                withStatus(pod, "Pending", "{state: {waiting: {reason: ContainerCreating}}}")
                    .with("status.startTime", LONG_AGO)
                    .plus("spec.volumes", volume)));

    stage.runFor(10 * Times.MINUTE);

    assertTrue(kubectl("get pod " + WEB_ON_W1).contains("ContainerCreating"));
    assertEquals(List.of("web"), all(ApiKind.SECRET).stream().map(Tree::name).toList());
  }

  @Test
  void lostNodeStaysLostUntilItIsRestarted() {
    start(SavedCluster.shop());
    stage.runFor(6 * Times.MINUTE);
    assertTrue(pods("unready-7647b4b989-48cb5").getFirst().isDeleting());

    stage.restart(List.of("w4"));
    stage.runFor(2 * Times.MINUTE);

    assertEquals(List.of(), pods("unready-7647b4b989-48cb5"));
    assertEquals(5, pods("agent").stream().filter(Pods::isReady).count());
  }

  @Test
  void zonalVolumeKeepsItsPodPendingAfterADrain() {
    start(shop);

    kubectl("drain w2 --ignore-daemonsets");
    stage.runFor(2 * Times.MINUTE);

    assertEquals(3, pods("web").stream().filter(Pods::isReady).count());
    assertTrue(kubectl("describe pod db-0").contains("PersistentVolume's node affinity"));
  }

  @Test
  void budgetBlocksADrain() {
    start(shop.edit("PodDisruptionBudget", "web", budget -> budget.with("spec.minAvailable", 3L)));

    assertNotEquals(0, type("drain w1 --ignore-daemonsets --timeout 1m").exitCode());
    assertTrue(Pods.isReady(pods(WEB_ON_W1).getFirst()));
  }

  @Test
  void newClaimGetsAVolumeInTheZoneOfItsPod() {
    start(shop);

    kubectl("scale statefulset db --replicas 2");
    stage.runFor(Times.MINUTE);

    Tree pod = pods("db-1").getFirst();
    Tree node = shop.get("Node", Pods.node(pod));
    assertTrue(Pods.isReady(pod));
    assertEquals(
        List.of(node.labels().value(Nodes.ZONE)),
        all(ApiKind.VOLUME)
            .getLast()
            .trees("spec.nodeAffinity.required.nodeSelectorTerms")
            .getFirst()
            .trees("matchExpressions")
            .getFirst()
            .texts("values"));
  }

  @Test
  void firstLocalVolumeOfK3sIsTiedToItsNode() {
    start(
        shop.without("Pod|PersistentVolume.*", "db-0|disk-1|data-db-0")
            .edit("Node", "cp1", node -> node.without("spec.taints"))
            .edit(
                "StorageClass", "zonal", type -> type.put("provisioner", "rancher.io/local-path")));

    stage.runFor(Times.MINUTE);

    assertTrue(kubectl("get pv -o yaml").contains("key: kubernetes.io/hostname"));
    assertTrue(Pods.isReady(pods("db-0").getFirst()));
  }

  @Test
  void onlyAChangedPrivateValueStartsARollout() {
    String manifest =
        shop.get("Deployment", "web")
            .annotations()
            .value("kubectl.kubernetes.io/last-applied-configuration");
    files.put("same.json", manifest);
    files.put("changed.json", manifest.replace("PLANTED-env", "new"));
    start(shop);
    List<String> before = states(pods("web"));

    kubectl("apply -f same.json");
    stage.runFor(Times.MINUTE);
    assertEquals(before, states(pods("web")));

    kubectl("apply -f changed.json");
    kubectl("rollout status deployment/web");
    stage.runFor(Times.MINUTE);
    assertEquals(List.of(), pods(WEB_ON_W1));
    assertEquals(3, pods("web").stream().filter(Pods::isReady).count());
  }

  @Test
  @Tag("slow")
  void importedObjectsDoNotCountTowardsTheLimit() {
    SavedCluster saved = shop;
    for (int i = 0; i < 28; i++) {
      saved =
          saved.plus(
              ApiKind.CONFIG_MAP
                  .named("default", "big" + i)
                  .with("metadata.uid", "big" + i)
                  .with("data.a", "x".repeat(1_000_000)));
    }
    var collector = new ClusterCollector();
    collector.read("saved.json", saved.list().toString());
    start(ClusterFile.of(collector.capture(collector.savedAt(Instant.EPOCH))), 1);

    assertEquals("configmap/more created\n", kubectl("create configmap more"));
  }

  @Test
  void sameSeedGivesTheSameRun() {
    start(shop);
    String first = stage.traceHash();

    start(ClusterFile.parse(shop.imported().text()), 1);

    assertEquals(first, stage.traceHash());
  }

  @Test
  void startWritesNoRunningPodAndNoEndpoints() {
    // A node with a loopback address gets another, which its pods must report.
    ClusterFile file = SavedCluster.imported(shop.list().toString().replace("\"127.0.", "\"10.0."));
    // Revision 1 is the empty store.
    long restored = 1L + file.storeAt(ProcessTimers.EPOCH_NANOS).puts().size();
    start(file, 1);
    stage.runFor(2 * Times.MINUTE);

    assertEquals(
        List.of(),
        Stream.of(all(ApiKind.POD), all(ApiKind.ENDPOINTS), all(ApiKind.ENDPOINT_SLICE))
            .flatMap(List::stream)
            .filter(one -> one.name().startsWith("web") && one.revision() > restored)
            .map(Tree::name)
            .toList());
    assertTrue(kubectl("get endpoints web").contains(":8080"));
  }

  @Test
  void podIsNotReadyOnceItsFirstProbeFails() {
    start(
        shop.edit(
            "Pod", WEB_ON_W1, pod -> pod.withAnnotation(SimAnnotations.HEALTH, "readiness fails")));

    stage.runTo(30 * Times.SECOND);

    assertEquals(2, stage.facts().ready("default/web"));
    assertFalse(Pods.isReady(pods(WEB_ON_W1).getFirst()));
  }

  @Test
  void importedIdOfAContainerLeadsToItsCopy() {
    start(shop);
    stage.runFor(Times.MINUTE);

    assertEquals(WEB_ON_W1 + "\n", kubectl("exec " + WEB_ON_W1 + " -- hostname"));
    kubectl("logs " + WEB_ON_W1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"fault", "pause", "annotation"})
  void restingProbeNoticesAFailureWithinItsThreshold(String cause) {
    start(shop);
    stage.runFor(2 * Times.MINUTE);
    Tree probe =
        pods(WEB_ON_W1).getFirst().trees("spec.containers").getFirst().tree("readinessProbe");

    switch (cause) {
      case "fault" ->
          assertEquals(
              Optional.empty(),
              stage.actStrictly(
                  new Step(
                      Optional.empty(),
                      stage.nowNanos(),
                      new ContainerFault.Unhealthy(List.of(WEB_ON_W1)),
                      Optional.empty(),
                      0)));
      case "pause" -> {
        var pod = KubeCluster.of(stage.cluster()).software().pods(WEB_ON_W1).getFirst();
        var _ =
            stage
                .engine("w1")
                .orElseThrow()
                .lifecycle()
                .pause(pod.running().getFirst().container().id(), true);
      }
      default -> kubectl("annotate pod " + WEB_ON_W1 + " " + SimAnnotations.HEALTH + "=fails");
    }
    stage.runFor(
        Times.seconds(probe.number("periodSeconds") * probe.number("failureThreshold") + 1));

    assertFalse(Pods.isReady(pods(WEB_ON_W1).getFirst()));
  }

  @Test
  void restartedEtcdHasTheImportedObjectsAndLaterWrites() {
    start(shop);
    kubectl("label service web a=b");

    stage.crash(List.of("cp1"));
    stage.restart(List.of("cp1"));
    stage.runFor(Times.MINUTE);

    assertTrue(kubectl("get services -l a=b").contains("web"));
    assertTrue(kubectl("get pods").contains(WEB_ON_W1));
  }

  @Test
  void podMayMountItsOwnHostsFile() {
    assertRests(
        shop.edit(
                "Pod",
                SavedCluster.WEB_ON_W1,
                pod ->
                    pod.plus(
                            "spec.volumes",
                            SavedCluster.yaml("{name: hosts, hostPath: {path: /etc/hosts}}"))
                        .edit(
                            "spec.containers",
                            one ->
                                one.plus(
                                    "volumeMounts",
                                    Tree.of("name", "hosts", "mountPath", "/etc/hosts"))))
            .imported(),
        1);
  }

  @Test
  void podOfAHelmTestEnds() {
    start(shop);
    files.put(
        "test.yaml",
        "{apiVersion: v1, kind: Pod, metadata: {name: probe, annotations: {helm.sh/hook: test}},"
            + " spec: {restartPolicy: Never, containers: [{name: a, image: example.org/probe,"
            + " command: [probe]}]}}");

    kubectl("apply -f test.yaml");
    stage.runFor(Times.MINUTE);

    assertEquals("Succeeded", Pods.phase(pods("probe").getFirst()));
  }
}
