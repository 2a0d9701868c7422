package dev.swarmsim.kubernetes.controller;

import static dev.swarmsim.kubernetes.controller.ClusterObjects.claim;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.flow;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.node;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.storageClass;
import static dev.swarmsim.kubernetes.controller.Workloads.assertHas;
import static dev.swarmsim.kubernetes.controller.Workloads.reasons;
import static dev.swarmsim.kubernetes.controller.Workloads.writes;
import static dev.swarmsim.kubernetes.controller.Workloads.written;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.patch.MergePatch;
import dev.swarmsim.kubernetes.rules.StorageRules;
import dev.swarmsim.kubernetes.schema.ApiKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the volumes that the built-in provisioner creates. */
class LocalProvisionerTest {
  private static final String KEY = "default/c";
  private static final Tree CLAIM =
      claim("c", "storageClassName: local")
          .withAnnotation(VolumeBinder.PROVISIONER, StorageRules.PROVISIONER)
          .withAnnotation(StorageRules.SELECTED_NODE, "a");

  private final Sync sync =
      new Sync(new LocalProvisioner())
          .given(
              node("a", "").withLabel(Nodes.HOSTNAME, "host"),
              storageClass("local", StorageRules.PROVISIONER).put("reclaimPolicy", "Retain"));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
                                                                                     | create pvc-uid-c
          metadata: {annotations: {volume.kubernetes.io/selected-node: null}}        |
          metadata: {annotations: {volume.kubernetes.io/storage-provisioner: other}} |
          spec: {volumeName: v}                                                      |
          """)
  void onlyItsOwnUnboundClaimWithANodeGetsAVolume(String change, String expected) {
    assertEquals(
        expected != null,
        sync.given(MergePatch.plain(CLAIM, flow(change))).takeQueued().contains(KEY));
    assertEquals(expected, writes(sync.run(KEY)));
  }

  @Test
  void volumeFitsItsClaimAndStaysOnItsNode() {
    Tree volume = written(sync.given(CLAIM).run(KEY).succeed(), ApiKind.VOLUME);
    assertHas(
        """
        metadata: {annotations: {pv.kubernetes.io/provisioned-by: swarmsim.dev/local-path}},
        spec: {accessModes: [ReadWriteOnce], capacity: {storage: 2Gi}, storageClassName: local,
          volumeMode: Filesystem, persistentVolumeReclaimPolicy: Retain, claimRef: {name: c, uid: uid-c},
          nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [
            {key: kubernetes.io/hostname, operator: In, values: [host]}]}]}}}
        """,
        volume);
    assertEquals("ProvisioningSucceeded", reasons(sync));
    assertEquals(null, writes(sync.given(volume).run(KEY)));
  }

  @Test
  void volumeThatIsDeletedBeforeItIsBoundIsMadeAgain() {
    Tree volume = written(sync.given(CLAIM).run(KEY).succeed(), ApiKind.VOLUME);
    var _ = sync.given(volume).takeQueued();

    assertTrue(sync.removed(volume).takeQueued().contains(KEY));
    assertEquals("create pvc-uid-c", writes(sync.run(KEY)));
  }

  @Test
  void claimOfAMissingNodeGoesBackToTheScheduler() {
    sync.removed(node("a", "")).given(CLAIM).run(KEY);
    assertEquals("update c", writes(sync));
    assertEquals(null, written(sync, ApiKind.CLAIM).annotations().get(StorageRules.SELECTED_NODE));
  }
}
