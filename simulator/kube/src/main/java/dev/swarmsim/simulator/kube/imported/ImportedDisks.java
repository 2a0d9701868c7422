package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.control.DiskUse;
import dev.swarmsim.kubernetes.object.AttachableDisk;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.SimAnnotations;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives where the disks of a copy are attached at its start. A disk is on a node if an attachment
 * says so, the node lists it, or a pod has started with it there. So the drivers and the
 * attachments need not have been read.
 */
final class ImportedDisks {
  /** The kinds that {@link #all} completes. */
  static final List<ApiKind> KINDS =
      List.of(ApiKind.NODE, ApiKind.CSI_DRIVER, ApiKind.VOLUME_ATTACHMENT);

  private static final String MANAGED = "volumes.kubernetes.io/controller-managed-attach-detach";

  private final ClusterCapture capture;
  private final ObjectCache objects = new ObjectCache();
  private final List<DiskUse> disks;

  ImportedDisks(ClusterCapture capture) {
    this.capture = capture;
    Stream.of(ApiKind.NODE, ApiKind.CSI_DRIVER, ApiKind.POD, ApiKind.CLAIM, ApiKind.VOLUME)
        .forEach(kind -> capture.all(kind).forEach(object -> put(kind, object)));
    this.disks =
        capture.all(ApiKind.VOLUME).stream()
            .flatMap(volume -> DiskUse.ofVolume(objects, volume.name()).stream())
            .distinct()
            .toList();
    // The copy may derive another name for a disk of a type from before CSI.
    for (Tree read : capture.all(ApiKind.VOLUME_ATTACHMENT)) {
      put(
          ApiKind.VOLUME_ATTACHMENT,
          DiskUse.ofAttachment(objects, read)
              .map(use ->
                  read.with("metadata.name", use.disk().attachmentName(read.text("spec.nodeName"))))
              .orElse(read));
    }
    if (!capture.knows(ApiKind.CSI_DRIVER)) {
      disks.stream()
          .collect(
              Collectors.groupingBy(use -> use.disk().driver(), TreeMap::new, Collectors.toList()))
          .forEach(this::assumeDriver);
    }
    disks.stream().filter(DiskUse::needsAttaching).forEach(this::attach);
  }

  private void put(ApiKind kind, Tree object) {
    objects.put(kind, object.key(), object);
  }

  private void invent(ApiKind kind, Tree object) {
    put(kind, ClusterCollector.withDefaults(kind, AssumedObjects.invented(capture, kind, object)));
  }

  /** Returns the nodes on which pods have mounted a disk. */
  private List<Tree> mountingNodes(DiskUse use) {
    return use.podsByNode().entrySet().stream()
        .filter(node ->
            !node.getValue().stream()
                .flatMap(pod -> ObservedPrograms.statuses(pod).stream())
                .allMatch(ObservedPrograms::isCreating))
        .flatMap(node -> objects.find(ApiKind.NODE, "", node.getKey()).stream())
        .toList();
  }

  /**
   * A driver attaches, as by default, unless no disk of it is attached and one is mounted that
   * would have to be.
   */
  private void assumeDriver(String driver, List<DiskUse> own) {
    boolean attaches =
        own.stream()
            .anyMatch(use ->
                !use.listingNodes().isEmpty()
                    || !use.attachments().isEmpty()
                    || use.volumes().stream().noneMatch(volume -> volume.has("spec.csi")));
    boolean mountsUnattached =
        own.stream()
            .flatMap(use -> mountingNodes(use).stream())
            .anyMatch(node -> node.annotations().get(MANAGED) != null);
    if (!attaches && mountsUnattached) {
      invent(
          ApiKind.CSI_DRIVER,
          ApiKind.CSI_DRIVER.named("", driver).with("spec.attachRequired", false));
    }
  }

  private void attach(DiskUse use) {
    AttachableDisk disk = use.disk();
    for (Tree node : mountingNodes(use)) {
      List<String> used =
          Stream.concat(node.texts(AttachableDisk.IN_USE).stream(), Stream.of(disk.name()))
              .distinct()
              .sorted()
              .toList();
      put(ApiKind.NODE, disk.listed(node, true).with(AttachableDisk.IN_USE, used));
    }
    Set<String> known = use.attachments().keySet();
    for (Tree node : use.listingNodes()) {
      if (!known.contains(node.name())) {
        invent(
            ApiKind.VOLUME_ATTACHMENT,
            disk.attachment(use.volumes().iterator().next().name(), node.name())
                .plus(Owners.FINALIZERS, disk.finalizer())
                .with("status.attached", true));
      }
    }
  }

  /** Returns the objects with which the copy starts, of one of the {@link #KINDS}. */
  Collection<Tree> all(ApiKind kind) {
    return objects.all(kind);
  }

  /**
   * Returns whether a pod cannot start because another node has its disk, which the copy
   * reproduces.
   */
  boolean waitsForAnotherNode(Tree pod) {
    return DiskUse.awaitedBy(objects, pod).stream()
        .anyMatch(use -> use.holderAgainst(Pods.node(pod)).isPresent());
  }

  void addNotes(List<String> notes) {
    if (!capture.knows(ApiKind.CSI_DRIVER)) {
      NoteText.add(
          notes,
          "assumed: the drivers %s attach a ReadWriteOnce volume to one node at a time",
          drivers(true));
      NoteText.add(
          notes,
          "assumed: the drivers %s attach nothing, since no node lists their volumes",
          drivers(false));
    }
    if (!drivers(true).isEmpty()) {
      notes.add(
          "assumed: attaching or detaching a disk takes %s, unless the annotation %s says otherwise"
              .formatted(Prose.duration(DiskUse.USUAL_ATTACH_NANOS), SimAnnotations.ATTACH_TIME));
    }
  }

  private List<String> drivers(boolean attaching) {
    return disks.stream()
        .filter(use -> use.needsAttaching() == attaching)
        .map(use -> use.disk().driver())
        .distinct()
        .sorted()
        .toList();
  }
}
