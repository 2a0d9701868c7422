package dev.swarmsim.kubernetes.control;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.AttachableDisk;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.SimAnnotations;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds which pods need a disk, and where it is attached. */
public record DiskUse(ObjectCache objects, AttachableDisk disk) {
  /** How long a dead node keeps a mounted disk that no pod there needs any more. */
  public static final long MAX_UNMOUNT_NANOS = 6 * Times.MINUTE;

  /** How long attaching or detaching is assumed to take. */
  public static final long USUAL_ATTACH_NANOS = 5 * Times.SECOND;

  /** Returns the disk of a persistent volume, whether or not its driver attaches it. */
  public static Optional<DiskUse> ofVolume(ObjectCache objects, String volume) {
    return objects
        .find(ApiKind.VOLUME, "", volume)
        .flatMap(AttachableDisk::of)
        .map(disk -> new DiskUse(objects, disk));
  }

  /** Returns the same for the volume of an attachment. */
  public static Optional<DiskUse> ofAttachment(ObjectCache objects, Tree attachment) {
    return ofVolume(objects, attachment.text("spec.source.persistentVolumeName"));
  }

  /** Returns the disks that must be attached before a pod starts. */
  public static List<DiskUse> ofPod(ObjectCache objects, Tree pod) {
    return Pods.claims(pod).stream()
        .flatMap(name -> objects.find(ApiKind.CLAIM, pod.namespace(), name).stream())
        .flatMap(claim -> ofVolume(objects, claim.text("spec.volumeName")).stream())
        .filter(DiskUse::needsAttaching)
        .toList();
  }

  /** Returns the disks that a pod on a node is waiting for. */
  public static List<DiskUse> awaitedBy(ObjectCache objects, Tree pod) {
    return Pods.phase(pod).equals("Pending") && AttachableDisk.areNeededBy(pod)
        ? ofPod(objects, pod).stream().filter(use -> !use.isAttachedTo(Pods.node(pod))).toList()
        : List.of();
  }

  private Tree driver() {
    return objects.find(ApiKind.CSI_DRIVER, "", disk.driver()).orElse(Tree.EMPTY);
  }

  /** Returns whether its driver attaches it, as one without a CSIDriver does. */
  public boolean needsAttaching() {
    return !driver().isOff("spec.attachRequired");
  }

  /** Returns the persistent volumes that name the disk; usually one. */
  public Collection<Tree> volumes() {
    return objects.withStorage(ApiKind.VOLUME, disk.name());
  }

  /** Returns the name of the volume through which a pod uses the disk. */
  public String volumeOf(Tree pod) {
    return volumes().stream()
        .max(
            Comparator.comparing(volume ->
                volume.text("spec.claimRef.namespace").equals(pod.namespace())
                    && Pods.claims(pod).contains(volume.text("spec.claimRef.name"))))
        .map(Tree::name)
        .orElseThrow();
  }

  /** Returns whether only one node at a time may have it. */
  public boolean isExclusive() {
    return volumes().stream().allMatch(AttachableDisk::isExclusive);
  }

  /** Returns how long it takes to attach or to detach it. */
  public long attachNanos() {
    Stream<Tree> classes =
        volumes().stream()
            .flatMap(volume ->
                objects
                    .find(ApiKind.STORAGE_CLASS, "", volume.text("spec.storageClassName"))
                    .stream());
    return Stream.of(volumes().stream(), classes, Stream.of(driver()))
        .flatMap(Function.identity())
        .flatMap(one -> SimAnnotations.attachNanos(one).stream())
        .findFirst()
        .orElse(USUAL_ATTACH_NANOS);
  }

  /** Returns the pods that need it attached, by node. The node with the oldest one comes first. */
  public Map<String, List<Tree>> podsByNode() {
    return volumes().stream()
        .filter(_ -> needsAttaching())
        .flatMap(volume ->
            objects
                .find(ApiKind.CLAIM, VolumeMatching.claimKey(volume))
                .filter(claim ->
                    claim.text("spec.volumeName").equals(volume.name())
                        && claim.text("status.phase").equals("Bound"))
                .stream())
        .flatMap(claim -> objects.withStorage(ApiKind.POD, claim.key()).stream())
        .filter(AttachableDisk::areNeededBy)
        .sorted(Comparator.comparing(pod -> pod.text("metadata.creationTimestamp")))
        .collect(Collectors.groupingBy(Pods::node, LinkedHashMap::new, Collectors.toList()));
  }

  /** Returns the nodes whose status lists it as attached. */
  public Collection<Tree> listingNodes() {
    return objects.withStorage(ApiKind.NODE, disk.name());
  }

  /**
   * Returns its attachments by node, also the unfinished ones. One that a user has named does not
   * count.
   */
  public SortedMap<String, Tree> attachments() {
    var attachments = new TreeMap<String, Tree>();
    Stream.concat(
            listingNodes().stream().map(Tree::name),
            volumes().stream()
                .flatMap(volume ->
                    objects.withStorage(ApiKind.VOLUME_ATTACHMENT, volume.name()).stream())
                .map(one -> one.text("spec.nodeName")))
        .distinct()
        .forEach(node -> attachment(node).ifPresent(one -> attachments.put(node, one)));
    return attachments;
  }

  private Optional<Tree> attachment(String node) {
    return objects.find(ApiKind.VOLUME_ATTACHMENT, "", disk.attachmentName(node));
  }

  /** Returns whether the driver has attached it to a node, and is not detaching it. */
  public boolean isAttachedTo(String node) {
    return attachment(node)
        .filter(one -> one.flag("status.attached") && !one.isDeleting())
        .isPresent();
  }

  /** Returns the other node that keeps a node from getting the disk. */
  public Optional<String> holderAgainst(String node) {
    return isExclusive()
        ? attachments().keySet().stream().filter(other -> !other.equals(node)).findFirst()
        : Optional.empty();
  }

  /** Returns why the driver does not attach it to a node; empty if it has no error. */
  public String attachError(String node) {
    return attachment(node).orElse(Tree.EMPTY).text("status.attachError.message");
  }

  /**
   * Returns whether it stays away from a node until something else changes, and not only for a
   * time.
   */
  public boolean isWithheldFrom(String node) {
    return !attachError(node).isEmpty()
        || holderAgainst(node).filter(podsByNode()::containsKey).isPresent();
  }
}
