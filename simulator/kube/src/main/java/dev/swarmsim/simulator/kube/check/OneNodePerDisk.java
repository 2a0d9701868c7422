package dev.swarmsim.simulator.kube.check;

import dev.swarmsim.kubernetes.control.DiskUse;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that a disk for one node is never attached to two. It reads the access modes itself, so
 * that it does not share a bug with the controllers.
 *
 * <p>A user who writes a volume's attachments, or changes its access modes, gives up this
 * guarantee.
 */
final class OneNodePerDisk implements PlaneListener {
  private static final String VOLUME = "spec.source.persistentVolumeName";

  private final CheckContext context;

  /** The names of the volumes whose access modes have changed. */
  private final Set<String> edited = new TreeSet<>();

  OneNodePerDisk(CheckContext context) {
    this.context = context;
  }

  @Override
  public void committed(CommittedChange change) {
    Tree before = change.before();
    Tree after = change.after();
    if (change.kind() == ApiKind.VOLUME && after.isEmpty()) {
      edited.remove(before.name());
    } else if (change.kind() == ApiKind.VOLUME
        && !before.isEmpty()
        && isForOneNode(before) != isForOneNode(after)) {
      edited.add(after.name());
    } else if (change.kind() == ApiKind.VOLUME_ATTACHMENT
        && !before.isEmpty()
        && !isAttached(before)
        && isAttached(after)) {
      DiskUse.ofAttachment(context.committed().objects(), after)
          .filter(use ->
              use.volumes().stream()
                  .allMatch(one -> isForOneNode(one) && !edited.contains(one.name())))
          .ifPresent(use -> requireAlone(after, use));
    }
  }

  private static boolean isForOneNode(Tree volume) {
    return List.of("ReadWriteOnce", "ReadWriteOncePod")
        .containsAll(volume.texts("spec.accessModes"));
  }

  /** Only a user's write leaves managed fields. */
  private static boolean isAttached(Tree attachment) {
    return attachment.flag("status.attached") && !attachment.has("metadata.managedFields");
  }

  private void requireAlone(Tree attachment, DiskUse use) {
    String node = attachment.text("spec.nodeName");
    use.attachments()
        .forEach((other, earlier) -> {
          if (!other.equals(node) && isAttached(earlier)) {
            context.fail(
                "a disk for one node is attached to two",
                "%s is attached to %s and %s".formatted(attachment.text(VOLUME), other, node));
          }
        });
  }
}
