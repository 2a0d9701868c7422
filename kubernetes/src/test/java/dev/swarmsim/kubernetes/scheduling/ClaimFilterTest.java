package dev.swarmsim.kubernetes.scheduling;

import static dev.swarmsim.kubernetes.controller.ClusterObjects.boundClaim;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.boundVolume;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.claim;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.deleted;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.flow;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.storageClass;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.volume;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.words;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.control.VolumeMatching;
import dev.swarmsim.kubernetes.controller.Sync;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.rules.StorageRules;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks where a pod with volume claims may go. */
class ClaimFilterTest {
  private static final String LATE = "storageClassName: late";

  private final TestCluster cluster =
      new TestCluster().given(storageClass("late", VolumeMatching.NO_PROVISIONER));

  static String uses(String claims) {
    return "volumes: "
        + words(claims).stream()
            .map(name -> "{name: %s, persistentVolumeClaim: {claimName: %1$s}}".formatted(name))
            .toList();
  }

  static String in(String key, String value) {
    return "nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: %s, operator: In, values: [%s]}]}]}}"
        .formatted(key, value);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          absent     | persistentvolumeclaim "absent" not found
          lost       | persistentvolumeclaim "lost" bound to non-existent persistentvolume "lost"
          leaving    | persistentvolumeclaim "leaving" is being deleted
          immediate  | pod has unbound immediate PersistentVolumeClaims
          half-bound | pod has unbound immediate PersistentVolumeClaims
          dangling   | persistentvolume "dangling" not found
          waiting    |
          bound      |
          """)
  void unusableClaimIsAnObstacleOnAllNodes(String name, String obstacle) {
    cluster.given(
        boundClaim("lost", "").with("status.phase", "Lost"),
        deleted(boundClaim("leaving", "")),
        claim("immediate", ""),
        claim("half-bound", LATE + ", volumeName: bound"),
        boundClaim("dangling", ""),
        claim("waiting", LATE),
        boundClaim("bound", ""),
        boundVolume("bound", ""));
    assertEquals(Optional.ofNullable(obstacle), cluster.filters(uses(name)).obstacle());
  }

  @Test
  void boundVolumeKeepsItsPodWithinItsAffinity() {
    cluster.given(boundClaim("data", ""), boundVolume("data", in("zone", "a")));
    assertEquals(words("a1 a2"), cluster.fitting(uses("data")));
    assertEquals(
        "never: node(s) didn't match PersistentVolume's node affinity",
        cluster.refusal(uses("data"), "b1"));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          one zone                     | topology.kubernetes.io/zone            | b    | b1 x
          several zones                | topology.kubernetes.io/zone            | a__c | a1 a2 x
          the deprecated label         | failure-domain.beta.kubernetes.io/zone | b    | b1 x
          a region that the nodes lack | topology.kubernetes.io/region          | west | x
          """)
  void volumesLabelsKeepItsPodFromOtherZones(
      String claim, String label, String value, String nodes) {
    cluster.given(boundClaim("data", ""), boundVolume("data", "").withLabel(label, value));
    assertEquals(words(nodes), cluster.fitting(uses("data")), claim);
  }

  @Test
  void claimForOnePodIsExclusiveOnAllNodesUntilItsUserIsGone() {
    cluster
        .given(
            boundClaim("single", "accessModes: [ReadWriteOncePod]"),
            boundVolume("single", ""),
            boundClaim("shared", ""),
            boundVolume("shared", ""))
        .placed("shop/db@a2 db@a1!", uses("single shared"));
    assertEquals(words("a1 a2 b1 x"), cluster.fitting(uses("shared")));
    assertEquals(
        "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already"
            + " in-use by another pod",
        cluster.refusal(uses("single"), "b1"));
    cluster.load.remove("uid-p1");
    assertEquals(words("a1 a2 b1 x"), cluster.fitting(uses("single")));
  }

  @Test
  void eachWaitingClaimNeedsItsOwnVolumeAndTheSmallestChoosesFirst() {
    cluster.given(
        claim("small", LATE + ", resources: {requests: {storage: 1Gi}}"),
        claim("large", LATE),
        volume("on-a1", LATE + ", capacity: {storage: 1Gi}, " + in(Nodes.HOSTNAME, "a1")),
        volume("in-a", LATE + ", " + in("zone", "a")));
    assertEquals(words("a1 a2"), cluster.fitting(uses("large")));
    assertEquals(words("a1"), cluster.fitting(uses("large small")));
    assertEquals(
        "never: node(s) didn't find available persistent volumes to bind",
        cluster.refusal(uses("small"), "b1"));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          any node |  |  | a1 a2 b1 x
          the class's topologies | allowedTopologies: [{matchLabelExpressions: [{key: zone, values: [a, c]}]}] |  | a1 a2 b1
          a free volume outside  | allowedTopologies: [{matchLabelExpressions: [{key: zone, values: [c, d]}]}] |  | b1
          the node that is already selected |  | a2 | a2
          """)
  void provisionerCanCreateTheVolume(String claim, String fields, String selected, String nodes) {
    cluster.given(
        storageClass("late", "disks").putAll(flow(fields)),
        volume("free", LATE + ", " + in("zone", "b")),
        claim("data", LATE).withAnnotation(StorageRules.SELECTED_NODE, selected));
    assertEquals(words(nodes), cluster.fitting(uses("data")), claim);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          the last free place                  | 2 | other   | true
          one volume too many                  | 1 | other   | false
          a volume that is still to be created | 1 | waiting | false
          a volume that is attached already    | 0 | used    | true
          a volume of another driver           | 1 | foreign | true
          """)
  void driverAttachesNoMoreVolumesThanItsLimit(String claim, int limit, String name, boolean fits) {
    cluster.given(
        Sync.object(
            ApiKind.CSI_NODE,
            "x",
            "spec: {drivers: [{name: disks, allocatable: {count: %d}}]}".formatted(limit)),
        storageClass("late", "disks"),
        claim("waiting", LATE));
    Map.of("used", "disks", "other", "disks", "foreign", "files")
        .forEach((one, driver) ->
            cluster.given(
                boundClaim(one, ""),
                boundVolume(one, "csi: {driver: %s, volumeHandle: %s}".formatted(driver, one))));
    cluster.placed("db@x db@x", uses("used"));
    assertEquals(
        fits ? null : "node(s) exceed max volume count", cluster.refusal(uses(name), "x"), claim);
  }
}
