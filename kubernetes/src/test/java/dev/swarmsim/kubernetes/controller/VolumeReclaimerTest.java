package dev.swarmsim.kubernetes.controller;

import static dev.swarmsim.kubernetes.controller.ClusterObjects.boundClaim;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.boundVolume;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.claim;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.deleted;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.volume;
import static dev.swarmsim.kubernetes.controller.Workloads.NEVER;
import static dev.swarmsim.kubernetes.controller.Workloads.assertHas;
import static dev.swarmsim.kubernetes.controller.Workloads.describe;
import static dev.swarmsim.kubernetes.controller.Workloads.reasons;
import static dev.swarmsim.kubernetes.controller.Workloads.written;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.control.VolumeMatching;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.StorageRules;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what becomes of a volume without a claim. */
class VolumeReclaimerTest {
  private static final String KEY = "/v";
  private static final String DELETE = "persistentVolumeReclaimPolicy: Delete";
  private static final Tree PROVISIONED =
      boundVolume("v", DELETE)
          .withAnnotation(LocalProvisioner.PROVISIONED_BY, StorageRules.PROVISIONER);

  private final Sync sync = new Sync(new VolumeReclaimer());

  /**
   * Returns the new phase of a volume whose claim the server lacks, or the verb of another write.
   */
  private String outcome(Tree volume) {
    sync.given(volume).run(KEY).answer(ClusterObjects::missing);
    return describe(
        sync.requests().stream()
            .filter(one -> !one.isRead())
            .map(one ->
                one.subresource().isEmpty() ? one.verb().name() : one.tree().text("status.phase")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Pending   |                                         | Available
          Released  |                                         | Available
          Pending   | claimRef: {namespace: default, name: c} | Available
          Available |                                         |
          """)
  void volumeWithoutTheUidOfAClaimIsAvailable(String phase, String spec, String expected) {
    assertEquals(expected, outcome(volume("v", spec).with("status.phase", phase)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Bound    | Retain |                         |                                   | Released
          Bound    | Delete | swarmsim.dev/local-path |                                   | Released
          Released | Retain | swarmsim.dev/local-path |                                   |
          Released | Delete | swarmsim.dev/local-path |                                   | DELETE
          Released | Delete | example.com/disk        | hostPath: {path: /tmp/a}          |
          Released | Delete |                         | csi: {driver: d, volumeHandle: h} |
          Released | Delete |                         | hostPath: {path: /tmp/a}          | DELETE
          Released | Delete |                         | hostPath: {path: /data}           | Failed
          Failed   | Delete |                         | hostPath: {path: /data}           |
          Failed   | Retain |                         |                                   |
          """)
  void policyAppliesOnceTheClaimIsGone(
      String phase, String policy, String provisioner, String source, String expected) {
    assertEquals(
        expected,
        outcome(
            boundVolume("v", source)
                .with("spec.persistentVolumeReclaimPolicy", policy)
                .with("status.phase", phase)
                .withAnnotation(LocalProvisioner.PROVISIONED_BY, provisioner)));
    assertEquals("Failed".equals(expected) ? "VolumeFailedDelete" : null, reasons(sync));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          hostPath: {path: /data}       | host_path deleter only supports /tmp/.+ but received provided /data
          local: {path: /data}          | error getting deleter volume plugin for volume "v": no volume plugin matched
          nfs: {server: s, path: /data} | error getting deleter volume plugin for volume "v": no deletable volume plugin matched
          """)
  void volumeThatCannotBeDeletedSaysWhy(String source, String message) {
    outcome(boundVolume("v", DELETE + ", " + source).with("status.phase", "Released"));
    assertEquals(message, sync.status(ApiKind.VOLUME).text("message"));
  }

  @Test
  void volumeIsDeletedOnceAndOnlyInTheVersionThatWasJudged() {
    Tree released = PROVISIONED.with("status.phase", "Released");
    outcome(released);
    assertHas("preconditions: {uid: uid-v, resourceVersion: '1'}", written(sync, ApiKind.VOLUME));
    assertEquals(null, outcome(deleted(released)));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          the cache is behind      | 200 | uid-v | false
          the server fails         | 500 |       | false
          a new claim has the name | 200 | other | true
          """)
  void volumeIsReleasedOnlyIfTheServerLacksItsClaim(
      String claim, int code, String uid, boolean released) {
    sync.given(PROVISIONED, claim("v", "").with("metadata.uid", "stale"))
        .run(KEY)
        .answer(_ -> new ApiResult(code, Tree.EMPTY.with("metadata.uid", uid), List.of()));
    assertEquals(released ? "Released" : "", sync.status(ApiKind.VOLUME).text("phase"), claim);
    assertEquals(released ? NEVER : 15 * Times.SECOND, sync.againNanos());
  }

  @Test
  void volumeOfABoundOrPendingClaimIsLeftAlone() {
    assertEquals(List.of(), sync.given(PROVISIONED, boundClaim("v", "")).run(KEY).summary());
    assertEquals(List.of(), sync.given(claim("v", "")).run(KEY).summary());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          yes | spec: {claimRef: null}
              | spec: {claimRef: {name: v, uid: null}}
          """)
  void volumeWhoseClaimTookAnotherIsFreedButKeepsAUsersReservation(String chosen, String expected) {
    sync.given(claim("v", "volumeName: other"));
    assertEquals(
        "UPDATE",
        outcome(
            boundVolume("v", DELETE).withAnnotation(VolumeMatching.BOUND_BY_CONTROLLER, chosen)));
    assertHas(expected, written(sync, ApiKind.VOLUME));
    assertEquals(Tree.EMPTY, written(sync, ApiKind.VOLUME).annotations());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Delete | Bound    | Released
          Delete | Released | DELETE
          Retain | Bound    | UPDATE
          """)
  void surplusProvisionedVolumeFollowsItsPolicy(String policy, String phase, String expected) {
    sync.given(claim("v", "volumeName: other"));
    assertEquals(
        expected,
        outcome(
            PROVISIONED
                .with("spec.persistentVolumeReclaimPolicy", policy)
                .with("status.phase", phase)));
  }

  @Test
  void claimQueuesTheVolumesThatReferToIt() {
    assertEquals(List.of(KEY), sync.given(PROVISIONED, claim("other", "")).takeQueued());
    assertEquals(List.of(KEY), sync.given(claim("v", "")).takeQueued());
    assertEquals(List.of(KEY), sync.removed(claim("v", "")).takeQueued());
  }
}
