package dev.swarmsim.kubernetes.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.object.AttachableDisk;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The decisions about one disk that a whole cluster rarely reaches. */
class AttachDetachControllerTest {
  private static final AttachableDisk DISK = new AttachableDisk("disk.example.com", "forced");

  private static Sync withDisk(Controller controller) {
    return new Sync(controller)
        .given(
            Sync.object(ApiKind.NODE, "w1", "{}"),
            Sync.object(ApiKind.NODE, "w2", "{}"),
            Sync.object(
                    ApiKind.VOLUME,
                    "disk",
                    "{spec: {accessModes: [ReadWriteOnce], claimRef: {namespace: default, name:"
                        + " data}, csi: {driver: disk.example.com, volumeHandle: forced}}}")
                .plus(Owners.FINALIZERS, DISK.finalizer()),
            Sync.object(
                ApiKind.CLAIM, "data", "{spec: {volumeName: disk}, status: {phase: Bound}}"));
  }

  private static Tree pod(String node) {
    return Sync.object(
        ApiKind.POD,
        "on-" + node,
        "{spec: {nodeName: %s, volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}}"
            .formatted(node));
  }

  private static Tree attachment(String node, boolean attached) {
    return DISK.attachment("disk", node)
        .with("metadata.uid", node)
        .plus(Owners.FINALIZERS, DISK.finalizer())
        .with("status.attached", attached);
  }

  private static Tree mounting(boolean ready) {
    return DISK.listed(Sync.object(ApiKind.NODE, "w1", "{}"), true)
        .plus(AttachableDisk.IN_USE, DISK.name())
        .plus("status.conditions", Conditions.of("Ready", ready, "", ""));
  }

  @Test
  void onlyOneOfTwoNodesIsAskedForByItsRealName() {
    Sync sync = withDisk(new AttachDetachController()).given(pod("w1"), pod("w2")).run(DISK.name());

    assertEquals(
        List.of(
            "CREATE volumeattachments"
                + " csi-0cae1de8138f31ab188524ffac8986b3cda7c27f44a835fe3d7cbd7ae3f0c18e"),
        sync.summary());
  }

  @Test
  void waitingPodGetsOneEvent() {
    Sync sync =
        withDisk(new AttachDetachController()).given(pod("w1"), pod("w2"), attachment("w1", true));

    assertEquals(
        List.of(
            "FailedAttachVolume: Multi-Attach error for volume \"disk\" Volume is already used by"
                + " pod(s) on-w1"),
        sync.run(DISK.name()).events());
    assertEquals(List.of(), sync.run(DISK.name()).events());
  }

  @Test
  void mountedDiskIsForcedOnlyFromANodeThatIsNotReady() {
    Sync sync =
        withDisk(new AttachDetachController())
            .given(mounting(true), attachment("w1", true))
            .run(DISK.name());

    assertEquals(List.of(), sync.pass(3600).run(DISK.name()).summary());
    assertEquals(
        List.of("UPDATE nodes w1/status", "DELETE volumeattachments " + DISK.attachmentName("w1")),
        sync.given(mounting(false)).run(DISK.name()).succeed().summary());
  }

  @Test
  void diskStaysIfItsNodeHasChangedMeanwhile() {
    Sync sync =
        withDisk(new AttachDetachController())
            .given(mounting(true).without(AttachableDisk.IN_USE), attachment("w1", true));

    sync.run(DISK.name()).answer(_ -> new ApiResult(409, Tree.EMPTY, List.of()));

    assertEquals(List.of("UPDATE nodes w1/status"), sync.summary());
  }

  @Test
  void lateSecondAttachmentIsNeverCarriedOutAndIsDeleted() {
    List<Tree> both =
        List.of(
            pod("w1"), pod("w2"), mounting(true), attachment("w1", true), attachment("w2", false));
    String second = DISK.attachmentName("w2");
    Sync driver = withDisk(new AssumedAttacher()).given(both);

    assertEquals(List.of(), driver.run(second).pass(60).run(second).summary());
    assertEquals(
        List.of("DELETE volumeattachments " + second),
        withDisk(new AttachDetachController()).given(both).run(DISK.name()).summary());
    assertTrue(
        driver
            .removed(attachment("w1", true))
            .run(second)
            .pass(5)
            .run(second)
            .status(ApiKind.VOLUME_ATTACHMENT)
            .flag("attached"));
  }
}
