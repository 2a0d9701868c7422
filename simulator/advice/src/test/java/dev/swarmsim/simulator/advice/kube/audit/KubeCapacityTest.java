package dev.swarmsim.simulator.advice.kube.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.audit.CapacityReport;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.TestClusters;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The table of capacity says what a run does with volumes. The workers w1 to w3 are in the zones a
 * to c, and each has room for four pods.
 */
final class KubeCapacityTest {
  private static final String CONTAINERS =
      "containers: [{name: main, image: nginx, resources: {requests: {cpu: 450m}}}]";
  private static final String SHARED =
      ", volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]";
  private static final String TOGETHER =
      ", affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey:"
          + " kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}]}}";
  private static final String NFS = "nfs: {server: files, path: /}";

  private static String disk(Object handle) {
    return "csi: {driver: disk.example.com, volumeHandle: d" + handle + "}";
  }

  private static String tied(String label, String value) {
    return ", nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: %s, operator: In, values: [%s]}]}]}}"
        .formatted(label, value);
  }

  private static String local(String node) {
    return "local: {path: /data}" + tied("kubernetes.io/hostname", node);
  }

  private static String storageClass(String provisioner, String binding, String rest) {
    return """
    ---
    {apiVersion: storage.k8s.io/v1, kind: StorageClass, provisioner: %s, volumeBindingMode: %s%s,
     metadata: {name: a, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}}
    """
        .formatted(provisioner, binding, rest);
  }

  private static String volume(int number, String mode, String source) {
    return """
    ---
    {apiVersion: v1, kind: PersistentVolume, metadata: {name: v%s},
     spec: {storageClassName: a, capacity: {storage: 1Gi}, accessModes: [%s], %s}}
    """
        .formatted(number, mode, source);
  }

  /** Returns static volumes of the default class. */
  private static String volumes(String binding, String mode, String... sources) {
    return storageClass("kubernetes.io/no-provisioner", binding, "")
        + IntStream.range(0, sources.length)
            .mapToObj(i -> volume(i, mode, sources[i]))
            .collect(Collectors.joining());
  }

  private static String claim(String mode) {
    return "metadata: {name: data}, spec: {accessModes: [%s], resources: {requests: {storage: 1Gi}}}"
        .formatted(mode);
  }

  private static String workload(String kind, String spec, String pod) {
    return """
    ---
    {apiVersion: apps/v1, kind: %s, metadata: {name: db}, spec: {%s, selector: {matchLabels: {app: db}},
     template: {metadata: {labels: {app: db}}, spec: {%s%s}}}}
    """
        .formatted(kind, spec, CONTAINERS, pod);
  }

  private static String deployment(String mode, String source, String pod) {
    return volumes("Immediate", mode, source)
        + "---\n{apiVersion: v1, kind: PersistentVolumeClaim, %s}\n".formatted(claim(mode))
        + workload("Deployment", "replicas: 1", SHARED + pod);
  }

  private static String statefulSet(int replicas, String storage) {
    String spec =
        "replicas: %s, volumeClaimTemplates: [{%s}]".formatted(replicas, claim("ReadWriteOnce"));
    return storage + workload("StatefulSet", spec, "");
  }

  private static String oneDiskOnEachNode() {
    String limit =
        """
        ---
        {apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: %1$s},
         spec: {drivers: [{name: disk.example.com, nodeID: %1$s, allocatable: {count: 1}}]}}
        """;
    return Stream.of("w1", "w2", "w3").map(limit::formatted).collect(Collectors.joining());
  }

  private static Arguments row(String name, String manifests, String row) {
    return Arguments.of(Named.of(name, manifests), row);
  }

  static Stream<Arguments> workloads() {
    String once = "ReadWriteOnce";
    String late = "WaitForFirstConsumer";
    String inZone = tied("topology.kubernetes.io/zone", "b");
    String onlyZoneB =
        ", allowedTopologies: [{matchLabelExpressions: [{key: topology.kubernetes.io/zone, values:"
            + " [b]}]}]";
    String[] disks = IntStream.range(0, 6).mapToObj(KubeCapacityTest::disk).toArray(String[]::new);
    return Stream.of(
        row("shared files", deployment("ReadWriteMany", NFS, ""), "11 CPU, then 7"),
        row("volume of a node", deployment(once, local("w3"), ""), "3 CPU, then -1"),
        row("volume of a zone", deployment(once, disk(0) + inZone, ""), "3 CPU, then -1"),
        row("disk", deployment(once, disk(0), ""), "0 ReadWriteOnce volume, then 0"),
        row("disk and affinity", deployment(once, disk(0), TOGETHER), "3 CPU, then -1"),
        row(
            "affinity without a volume",
            workload("Deployment", "replicas: 1", TOGETHER),
            "3 CPU, then -1"),
        row("disk of one pod", deployment(once + "Pod", disk(0), ""), "0 volume, then -1"),
        row(
            "provisioned volumes",
            statefulSet(3, storageClass("swarmsim.dev/local-path", late, "")),
            "9 CPU, then -1"),
        row(
            "class of one zone",
            statefulSet(2, storageClass("swarmsim.dev/local-path", late, onlyZoneB)),
            "2 CPU, then -2"),
        row(
            "local volumes",
            statefulSet(1, volumes(late, once, local("w2"), local("w2"), local("w3"))),
            "2 free volumes, then -1"),
        row(
            "volumes that bind immediately",
            statefulSet(1, volumes("Immediate", once, NFS, NFS)),
            "1 free volumes, then -1"),
        row(
            "limit of attached disks",
            statefulSet(1, oneDiskOnEachNode() + volumes("Immediate", once, disks)),
            "2 volumes per node, then -1"));
  }

  @ParameterizedTest
  @MethodSource("workloads")
  void asManyReplicasStartAsTheTableSays(String manifests, String row) {
    KubeRehearsal run = TestClusters.open(TestClusters.cluster(manifests));
    KubeRehearsal failed = run.fresh();
    CapacityReport.WorkloadFit fit =
        new KubeCopy(run, List.of()).capacity().orElseThrow().workloads().getFirst();
    CapacityReport.AfterLoss after = fit.after().orElseThrow();
    String kind = manifests.contains("StatefulSet") ? "statefulset" : "deployment";

    failed.crash(List.of(after.loss()));
    failed.settle();

    assertEquals(row, "%s %s, then %s".formatted(fit.more(), fit.limit(), after.more()));
    assertEquals(fit.more(), furtherReplicas(run, kind, fit.replicas()));
    assertEquals(after.more(), furtherReplicas(failed, kind, fit.replicas()));
  }

  @Test
  void replicasWhoseVolumesAreLostWithAZoneAreShort() {
    String storage =
        volumes("WaitForFirstConsumer", "ReadWriteOnce", local("w1"), local("w2"), local("w3"));
    KubeRehearsal run = TestClusters.open(TestClusters.cluster(statefulSet(3, storage)));
    KubePlayer.type(run, List.of("label", "node", "w2", "w3", "rack=b"));
    KubePlayer.type(run, List.of("label", "node", "w1", "rack=a"));
    run.settle();

    CapacityReport capacity = new KubeCopy(run, List.of("rack")).capacity().orElseThrow();
    run.crash(List.of("w2", "w3"));
    run.settle();

    assertEquals(
        Optional.of(new CapacityReport.AfterLoss("rack=b", -2)),
        capacity.workloads().getFirst().after());
    assertEquals(-2, furtherReplicas(run, "statefulset", 3));
  }

  @Test
  void claimThatAScaleDownHasKeptIsUsedAgain() {
    String storage = volumes("WaitForFirstConsumer", "ReadWriteOnce", local("w1"), local("w2"));
    KubeRehearsal run = TestClusters.open(TestClusters.cluster(statefulSet(2, storage)));
    KubePlayer.type(run, List.of("scale", "statefulset/db", "--replicas=1"));
    run.settle();

    CapacityReport capacity = new KubeCopy(run, List.of()).capacity().orElseThrow();

    assertEquals(1, capacity.workloads().getFirst().more());
    assertEquals(1, furtherReplicas(run, "statefulset", 1));
  }

  @Test
  void classThatTheImportLacksIsNoShortageOfVolumes() {
    ClusterFile file =
        TestClusters.imported(statefulSet(1, ""), objects -> objects.remove(ApiKind.STORAGE_CLASS));

    var copy = new KubeCopy(TestClusters.open(file.spec("copy")), List.of());

    assertEquals(
        "storage that was not read", copy.capacity().orElseThrow().workloads().getFirst().limit());
  }

  /** Scales up until a replica does not start, and returns how many more serve than at first. */
  private static long furtherReplicas(KubeRehearsal run, String kind, int replicas) {
    for (int desired = replicas; serving(run.state()) == desired; desired++) {
      KubePlayer.type(run, List.of("scale", kind + "/db", "--replicas=" + (desired + 1)));
      run.settle();
    }
    return serving(run.state()) - replicas;
  }

  private static long serving(KubeState state) {
    return state.workloads().stream()
        .filter(workload -> workload.name().equals("db"))
        .flatMap(workload -> state.ready(workload).stream())
        .filter(pod -> state.isUp(Pods.node(pod)))
        .count();
  }
}
