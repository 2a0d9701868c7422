package dev.swarmsim.kubernetes.controller;

import static dev.swarmsim.kubernetes.controller.ClusterObjects.boundClaim;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.boundVolume;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.claim;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.deleted;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.labelled;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.storageClass;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.volume;
import static dev.swarmsim.kubernetes.controller.Workloads.assertHas;
import static dev.swarmsim.kubernetes.controller.Workloads.describe;
import static dev.swarmsim.kubernetes.controller.Workloads.failing;
import static dev.swarmsim.kubernetes.controller.Workloads.reasons;
import static dev.swarmsim.kubernetes.controller.Workloads.writes;
import static dev.swarmsim.kubernetes.controller.Workloads.written;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.control.VolumeMatching;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.StorageRules;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which volume a claim gets, and the writes that bind them. */
class VolumeBinderTest {
  private static final String KEY = "default/c";
  private static final String RESERVED = "claimRef: {namespace: default, name: c}";

  private final Sync sync =
      new Sync(new VolumeBinder())
          .given(
              storageClass("late", "example.com/disk"),
              storageClass("now", "example.com/disk").put("volumeBindingMode", "Immediate"));

  private Sync run(Tree claim) {
    return sync.given(claim).run(KEY);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          the smallest that fits           |                                       | capacity: {storage: 3Gi}                              |                                                           | b
          none that is too small           |                                       | capacity: {storage: 1Gi}                              | capacity: {storage: 9Gi}                                  | b
          fewer access modes before size   |                                       | accessModes: [ReadWriteOnce, ReadOnlyMany]            | capacity: {storage: 9Gi}                                  | b
          all access modes                 | accessModes: [ReadWriteMany]          |                                                       | accessModes: [ReadWriteOnce, ReadWriteMany]               | b
          the same class                   | storageClassName: now                 |                                                       | storageClassName: now                                     | b
          no class for a claim without one |                                       | storageClassName: now                                 |                                                           | b
          the same volume mode             | volumeMode: Block                     |                                                       | volumeMode: Block                                         | b
          the selected labels              | selector: {matchLabels: {app: b}}     |                                                       |                                                           | b
          none of another claim            |                                       | claimRef: {namespace: default, name: other}           |                                                           | b
          none of an earlier claim         |                                       | claimRef: {namespace: default, name: c, uid: earlier} |                                                           | b
          a reserved one of any class      |                                       |                                                       | RESERVED, storageClassName: now, capacity: {storage: 9Gi} | b
          unless it is too small           |                                       | RESERVED, capacity: {storage: 1Gi}                    |                                                           | b
          or lacks an access mode          |                                       | RESERVED, accessModes: [ReadOnlyMany]                 |                                                           | b
          none before a pod                | storageClassName: late                | storageClassName: late                                |                                                           |
          except a reserved one            | storageClassName: late                | storageClassName: late                                | RESERVED                                                  | b
          the named one                    | volumeName: b                         |                                                       | capacity: {storage: 9Gi}                                  | b
          even before a pod                | volumeName: b, storageClassName: late |                                                       | storageClassName: late                                    | b
          and no other                     | volumeName: missing                   |                                                       |                                                           |
          """)
  void claimGetsTheBestVolume(
      String claim, String spec, String first, String second, String expected) {
    Map.of("a", Optional.ofNullable(first), "b", Optional.ofNullable(second))
        .forEach((name, fields) ->
            sync.given(
                labelled(volume(name, fields.orElse("").replace("RESERVED", RESERVED)), name)));
    assertEquals(
        expected, describe(run(claim("c", spec)).requests().stream().map(ApiRequest::name)), claim);
  }

  @Test
  void deletedOrReleasedVolumeIsNotBound() {
    sync.given(
        deleted(volume("a", "")),
        volume("b", "").with("status.phase", "Released"),
        deleted(volume("d", RESERVED)));
    assertEquals(List.of(), run(claim("c", "")).summary());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
                        |                                         | yes | yes
          volumeName: v |                                         | yes |
                        | claimRef: {namespace: default, name: c} |     | yes
          """)
  void bindingWritesTheVolumeBeforeTheClaim(
      String claimSpec, String volumeSpec, String volumeChosen, String claimChosen) {
    sync.given(claim("c", claimSpec), volume("v", volumeSpec).with("spec.capacity.storage", "5Gi"));
    var writes = new ArrayList<String>();
    for (int i = 0; i < 5; i++) {
      writes.addAll(sync.run(KEY).summary());
      sync.requests().forEach(request -> sync.given(request.tree()));
    }

    assertEquals(
        List.of(
            "UPDATE persistentvolumes v",
            "UPDATE persistentvolumes v/status",
            "UPDATE persistentvolumeclaims c",
            "UPDATE persistentvolumeclaims c/status"),
        writes);
    Tree volume = sync.objects().find(ApiKind.VOLUME, "/v").orElseThrow();
    Tree claim = sync.objects().find(ApiKind.CLAIM, KEY).orElseThrow();
    assertHas(
        "spec: {claimRef: {kind: PersistentVolumeClaim, name: c, uid: uid-c}}, status: {phase:"
            + " Bound}",
        volume);
    assertHas(
        "spec: {volumeName: v}, status: {phase: Bound, accessModes: [ReadWriteOnce], capacity:"
            + " {storage: 5Gi}}",
        claim);
    assertEquals(volumeChosen, volume.annotations().get(VolumeMatching.BOUND_BY_CONTROLLER));
    assertEquals(claimChosen, claim.annotations().get(VolumeMatching.BOUND_BY_CONTROLLER));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          200 |
          409 | update v
          """)
  void volumeIsTakenBeforeTheCacheShowsItUnlessTheWriteFails(int code, String expected) {
    sync.given(volume("v", ""), claim("second", ""));
    run(claim("c", "")).answer(failing(code, ""));
    assertEquals(expected, writes(sync.run("default/second")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
                                   | FailedBinding: no persistent volumes available for this claim and no storage class is set
          storageClassName: late   | WaitForFirstConsumer: waiting for first consumer to be created before binding
          storageClassName: none   | ProvisioningFailed: storageclass.storage.k8s.io "none" not found
          storageClassName: manual | ProvisioningFailed: no volume plugin matched name: kubernetes.io/no-provisioner
          volumeName: small        | VolumeMismatch: Cannot bind to requested volume "small": requested PV is too small
          volumeName: taken        | FailedBinding: volume "taken" already bound to a different claim.
          """)
  void pendingClaimSaysWhy(String spec, String event) {
    sync.given(
        volume("small", "capacity: {storage: 1Gi}"),
        boundVolume("taken", ""),
        storageClass("manual", VolumeMatching.NO_PROVISIONER)
            .put("volumeBindingMode", "Immediate"));
    assertEquals(List.of(event), run(claim("c", spec)).events());
    assertEquals(List.of(), sync.summary());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          now  |
          late | a
          """)
  void provisionerIsAskedOnce(String type, String node) {
    run(claim("c", "storageClassName: " + type).withAnnotation(StorageRules.SELECTED_NODE, node))
        .succeed();
    Tree asked = written(sync, ApiKind.CLAIM);
    assertHas(
        "volume.kubernetes.io/storage-provisioner: example.com/disk,"
            + " volume.beta.kubernetes.io/storage-provisioner: example.com/disk",
        asked.annotations());
    assertEquals("ExternalProvisioning", reasons(sync));
    assertEquals(List.of(), run(asked).summary());
  }

  @Test
  void claimWithoutAClassGetsTheNewestDefault() {
    Map.of("a", 9, "b", 1, "c", 1)
        .forEach((name, age) ->
            sync.given(
                storageClass(name, "x")
                    .with("metadata.creationTimestamp", Sync.ago(age))
                    .withAnnotation(StorageRules.DEFAULT_CLASS, "true")));
    sync.given(storageClass("newer", "x").with("metadata.creationTimestamp", Sync.ago(0)));
    assertEquals("b", written(run(claim("c", "")), ApiKind.CLAIM).text("spec.storageClassName"));
    assertEquals(List.of(), run(claim("c", "storageClassName: ''")).summary());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          gone | uid-c | ClaimLost: Bound claim has lost its PersistentVolume. Data on the volume is lost!
               | uid-c | ClaimLost: Bound claim has lost reference to PersistentVolume. Data on the volume is lost!
          c    | other | ClaimMisbound: Two claims are bound to the same volume, this one is bound incorrectly
          """)
  void boundClaimIsLostOnceAndGetsNoOtherVolume(String volumeName, String uid, String event) {
    sync.given(boundVolume("c", "").with("spec.claimRef.uid", uid), volume("free", ""));
    run(
        boundClaim("c", "")
            .with("spec.volumeName", volumeName)
            .with("status.capacity.storage", "2Gi"));
    assertEquals(List.of(event), sync.events());
    assertEquals(Tree.of("phase", "Lost"), sync.status(ApiKind.CLAIM));
    assertEquals(List.of(), run(written(sync, ApiKind.CLAIM)).summary());
  }

  @Test
  void lostClaimTakesItsVolumeBack() {
    sync.given(volume("c", ""));
    assertEquals(
        "uid-c",
        written(run(boundClaim("c", "").with("status.phase", "Lost")), ApiKind.VOLUME)
            .text("spec.claimRef.uid"));
  }

  @Test
  void freeVolumesAndClassesQueueOnlyUnboundClaims() {
    assertEquals(
        List.of("default/b", KEY, "default/gone"),
        sync.given(claim("c", ""), boundClaim("b", ""), claim("gone", "")).takeQueued());
    sync.removed(claim("gone", "")).takeQueued();
    assertEquals(List.of(KEY), sync.given(volume("v", "")).takeQueued());
    assertEquals(List.of(KEY), sync.given(storageClass("new", "x")).takeQueued());
    assertEquals(List.of("default/b"), sync.given(boundVolume("b", "")).takeQueued());
    assertEquals(List.of("default/b"), sync.removed(boundVolume("b", "")).takeQueued());
  }
}
