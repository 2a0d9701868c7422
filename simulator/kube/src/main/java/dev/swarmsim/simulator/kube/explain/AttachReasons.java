package dev.swarmsim.simulator.kube.explain;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.control.DiskUse;
import dev.swarmsim.kubernetes.object.AttachableDisk;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.SimAnnotations;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.run.explain.Conclusion;
import dev.swarmsim.simulator.run.explain.Quantities;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains which node holds the disk that a pod waits for, and what frees it. */
record AttachReasons(ObjectCache objects) {
  /** Returns why a pod has yet to get a disk. */
  Optional<Conclusion> ofPod(Tree pod) {
    String node = Pods.node(pod);
    return DiskUse.awaitedBy(objects, pod).stream()
        .max(Comparator.comparing(disk -> disk.holderAgainst(node).isPresent()))
        .map(disk -> {
          String waits = "waits for its disk " + disk.volumeOf(pod);
          if (!disk.attachError(node).isEmpty()) {
            return new Conclusion(
                waits + ", which cannot be attached",
                disk.attachError(node),
                "give the pod another volume");
          }
          return disk.holderAgainst(node)
              .map(holder -> held(waits + ", which " + holder + " holds", disk, holder))
              .orElseGet(() -> moving(waits + ", which is being attached to " + node, disk));
        });
  }

  private Conclusion held(String effect, DiskUse disk, String holder) {
    Tree node = objects.find(ApiKind.NODE, "", holder).orElse(Tree.EMPTY);
    List<String> users =
        disk.podsByNode().getOrDefault(holder, List.of()).stream().map(Tree::name).toList();
    boolean ready = Conditions.holds(node, "Ready");
    String wayOut =
        node.isEmpty() ? "wait; a deleted node cannot be marked as out of service" : wayOut(holder);
    if (!users.isEmpty()) {
      return new Conclusion(
          effect
              + " for "
              + Quantities.names(users)
              + (ready ? "" : "; a lost node keeps a disk as long as its pod exists"),
          "ReadWriteOnce: a disk is attached to one node at a time",
          ready
              ? "stop the pods there first, as strategy: Recreate does; or give each pod its own"
                  + " claim"
              : wayOut);
    }
    return ready || !disk.isAttachedTo(holder)
        ? moving(effect + " until it is detached", disk)
        : new Conclusion(
            effect + "; that node is lost, and cannot confirm that it has unmounted it",
            "a disk is detached by force six minutes after its last pod has gone",
            wayOut);
  }

  private static Conclusion moving(String effect, DiskUse disk) {
    return new Conclusion(
        effect,
        "attaching or detaching is assumed to take " + Quantities.duration(disk.attachNanos()),
        "wait, or state another time with the annotation " + SimAnnotations.ATTACH_TIME);
  }

  /** Says how to free the pods and the disks of a lost node. */
  static String wayOut(String node) {
    return "bring the node back; if it is really off, kubectl taint node %s %s=nodeshutdown:NoExecute"
        .formatted(node, Nodes.OUT_OF_SERVICE);
  }

  /** Returns the volumes of a pod that no other node can get while its own holds them. */
  List<String> heldFor(Tree pod) {
    return DiskUse.ofPod(objects, pod).stream()
        .filter(disk -> disk.isExclusive() && disk.isAttachedTo(Pods.node(pod)))
        .map(disk -> disk.volumeOf(pod))
        .toList();
  }

  /** Returns a line for each disk that is attached to a node. */
  Stream<String> ofNode(Tree node) {
    return AttachableDisk.attachedTo(node).stream()
        .flatMap(name -> objects.withStorage(ApiKind.VOLUME, name).stream())
        .map(volume -> node.name() + " holds the disk " + volume.name());
  }
}
