package dev.swarmsim.simulator.advice.kube.advisor;

import static dev.swarmsim.simulator.advice.kube.advisor.Questions.assertSays;
import static dev.swarmsim.simulator.advice.kube.advisor.Questions.copy;
import static dev.swarmsim.simulator.advice.kube.advisor.Questions.drain;
import static dev.swarmsim.simulator.advice.kube.advisor.Questions.each;
import static dev.swarmsim.simulator.advice.kube.advisor.Questions.plan;
import static dev.swarmsim.simulator.advice.kube.rehearsal.TestClusters.deployment;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.AttachableDisk;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.SimAnnotations;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.security.PodSecurity;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.kube.rehearsal.NodeDrain;
import dev.swarmsim.simulator.advice.kube.rehearsal.TestClusters;
import dev.swarmsim.simulator.advice.kube.survive.KubeLosses;
import dev.swarmsim.simulator.advice.survive.Losses;
import dev.swarmsim.simulator.advice.survive.SurvivalAdvice;
import dev.swarmsim.simulator.advice.survive.SurvivalTable;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Advice where a new pod needs a disk, must pass Pod Security, or relies on what is not simulated.
 */
class ReplacementAdviceTest {
  private static final String WEB = deployment("web", 3, "100m", "");
  private static final String DISK =
      """
      ---
      {apiVersion: v1, kind: PersistentVolume, metadata: {name: disk},
       spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], csi: {driver: disk.example.com, volumeHandle: h}}}
      ---
      {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
       spec: {storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
      """;

  private static Consumer<SortedMap<ApiKind, List<Tree>>> enforcing(String level) {
    return each(ApiKind.NAMESPACE, namespace -> namespace.withLabel(PodSecurity.ENFORCE, level));
  }

  private static void withoutDrivers(Map<ApiKind, List<Tree>> objects) {
    List.of(ApiKind.CSI_DRIVER, ApiKind.VOLUME_ATTACHMENT).forEach(objects::remove);
  }

  private static String database(String node) {
    return deployment(
        "db",
        1,
        "100m",
        ", volumes: [{name: data, persistentVolumeClaim: {claimName: data}}], affinity:"
            + " {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100,"
            + " preference: {matchFields: [{key: metadata.name, operator: In, values: ["
            + node
            + "]}]}}]}}");
  }

  @Test
  void diskBlocksARolloutAlsoIfNoDriverWasRead() {
    Advice advice =
        plan(copy(DISK + database("w1"), ReplacementAdviceTest::withoutDrivers), database("w2"));

    assertSays("would never become ready: its ReadWriteOnce disk stays attached to w1", advice);
    assertEquals(List.of(), advice.undecided());
  }

  @Test
  void driverWhoseMountedVolumeNoNodeListsAttachesNothing() {
    ClusterFile file =
        TestClusters.imported(
            DISK + database("w1"),
            each(
                    ApiKind.NODE,
                    node ->
                        node.without(AttachableDisk.ATTACHED)
                            .withAnnotation(
                                "volumes.kubernetes.io/controller-managed-attach-detach", "true"))
                .andThen(ReplacementAdviceTest::withoutDrivers));

    assertTrue(file.notes().toString().contains("the drivers disk.example.com attach nothing"));
    assertSays("1 pod replaced", plan(TestClusters.open(file.spec("copy")), database("w2")));
  }

  @Test
  void drainWaitsForASlowDisk() {
    assertSays(
        "no pod is ready for about 12m",
        drain(
            copy(
                DISK + database("w1"),
                each(
                    ApiKind.VOLUME,
                    volume -> volume.withAnnotation(SimAnnotations.ATTACH_TIME, "6m")))));
  }

  @Test
  void heldDisksAndRejectedPodsAreComputedAsTheyRun() {
    var study =
        new KubeLosses(
            copy(
                DISK + database("w1") + deployment("agent", 3, "100m", ", hostPID: true"),
                enforcing("baseline")));
    SurvivalTable<Tree> table =
        SurvivalTable.of(study, Losses.all(study.state(), List.of(1), List.of()), 4);

    assertTrue(table.verified().stream().allMatch(one -> one.run().orElseThrow().agrees()));
    assertSays(
        "default/db 0/1: its ReadWriteOnce disk stays attached to w1",
        SurvivalAdvice.of(table, true));
    assertSays(
        "default/agent 2/3: its pods are rejected: violates PodSecurity",
        SurvivalAdvice.of(table, true));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Deployment", "StatefulSet"})
  void drainIsUnsafeIfPodSecurityRejectsTheReplacement(String kind) {
    Advice advice = drain(copy(WEB.replace("Deployment", kind), enforcing("restricted")));

    assertEquals("drain: unsafe.", advice.verdict());
    assertSays("violates PodSecurity \"restricted:latest\"", advice);
  }

  @ParameterizedTest
  @CsvSource({"Deployment, true, pass", "StatefulSet, true, pass", "Deployment, false, violate"})
  void podsUnlikeTheirTemplateLeavePodSecurityUndecided(
      String kind, boolean templateViolates, String verb) {
    String manifest =
        deployment("web", 3, "100m", ", hostPID: " + templateViolates).replace("Deployment", kind);

    Advice advice =
        drain(
            copy(
                manifest,
                enforcing("baseline")
                    .andThen(
                        each(ApiKind.POD, pod -> pod.with("spec.hostPID", !templateViolates)))));

    assertSays("drain: undecided.", advice);
    assertSays("the earlier ones " + verb + " Pod Security", advice);
  }

  @Test
  void podsThatNeedAnAbsentControllerLeaveADrainUndecided() {
    assertEquals(
        List.of("the allocation of devices for resource claims, which swarmsim does not simulate"),
        drain(
                copy(
                    deployment(
                        "web",
                        3,
                        "100m",
                        ", resourceClaims: [{name: gpu, resourceClaimName: gpu}]")))
            .undecided());
  }

  @Test
  void drainEvictsThePodsOfACustomDaemonSet() {
    KubeRehearsal copy =
        copy(
            WEB,
            each(
                ApiKind.POD,
                pod ->
                    pod.edit(
                        Owners.PATH,
                        owner ->
                            owner
                                .put("apiVersion", "example.com/v1")
                                .put("kind", "DaemonSet")
                                .put("uid", "custom"))));

    assertEquals(
        copy.state().objects().podsOn("w1").size(), NodeDrain.evictable(copy.state(), "w1").size());
    assertTrue(copy.drain("w1").finished());
    assertEquals(0, copy.state().objects().podsOn("w1").size());
  }

  @Test
  void podThatHasLongWaitedForItsDiskStartsOnceThatIsFree() {
    String pod =
        """
        ---
        {apiVersion: v1, kind: Pod, metadata: {name: on-NODE},
         spec: {nodeName: NODE, containers: [{name: a, image: nginx}], volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}}
        """;
    KubeRehearsal copy =
        copy(
            DISK + pod.replace("NODE", "w1") + pod.replace("NODE", "w2"),
            each(ApiKind.POD, one -> one.with("status.startTime", "2025-01-01T00:00:00Z")));
    var waiting = new KubeWorkload("Pod", "default", "on-w2");
    assertEquals(0, copy.state().ready(waiting).size());

    assertTrue(copy.drain("w1").finished());

    assertEquals(1, copy.state().ready(waiting).size());
  }
}
