package dev.swarmsim.kubernetes.scheduling;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.control.VolumeMatching;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.StorageRules;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The filters for a pod's volume claims, and the choice of volumes for those that wait for it. */
final class ClaimFilter {
  private static final List<String> TOPOLOGY = List.of("zone", "region");

  /**
   * A claim that is bound only after a node has been chosen.
   *
   * @param candidates the volumes that fit it, the best first
   */
  private record Unbound(Tree claim, List<Tree> candidates) {}

  private final Tree pod;
  private final ObjectCache objects;
  private final List<Tree> claims;
  private final List<Unbound> unbound;
  private final boolean taken;

  ClaimFilter(Tree pod, ClusterLoad cluster, ObjectCache objects) {
    this.pod = pod;
    this.objects = objects;
    this.claims = claims(pod).distinct().toList();
    this.unbound =
        claims.stream()
            .filter(claim -> !VolumeMatching.isBound(claim))
            .sorted(Comparator.comparing(VolumeMatching::requested))
            .map(claim ->
                new Unbound(
                    claim,
                    selectedNode(claim).isEmpty() ? cluster.volumes.candidates(claim) : List.of()))
            .toList();
    this.taken =
        claims.stream()
            .anyMatch(claim ->
                claim.texts("spec.accessModes").contains("ReadWriteOncePod")
                    && cluster.isUsed(claim));
  }

  /** A claim that does not exist has no uid. */
  private Stream<Tree> claims(Tree user) {
    return Pods.claims(user).stream()
        .map(name ->
            objects
                .find(ApiKind.CLAIM, user.namespace(), name)
                .orElseGet(() -> ApiKind.CLAIM.named("", name)));
  }

  private Tree volume(Tree claim) {
    return objects.find(ApiKind.VOLUME, "", claim.text("spec.volumeName")).orElse(Tree.EMPTY);
  }

  private static String selectedNode(Tree claim) {
    return claim.annotations().value(StorageRules.SELECTED_NODE);
  }

  boolean isBound() {
    return unbound.isEmpty();
  }

  /** Returns why no node at all can take the pod. */
  Optional<String> obstacle() {
    for (Tree claim : claims) {
      String subject = NodeObstacle.CLAIM.text() + claim.name() + "\" ";
      if (claim.uid().isEmpty()) {
        return Optional.of(subject + "not found");
      } else if (claim.text("status.phase").equals("Lost")) {
        return Optional.of(
            subject
                + "bound to non-existent persistentvolume \"%s\""
                    .formatted(claim.text("spec.volumeName")));
      } else if (claim.isDeleting()) {
        return Optional.of(subject + "is being deleted");
      }
    }
    if (unbound.stream().anyMatch(one -> !VolumeMatching.waitsForPod(one.claim(), objects))) {
      return Optional.of(NodeObstacle.UNBOUND_CLAIM.text());
    }
    return claims.stream()
        .filter(claim -> VolumeMatching.isBound(claim) && volume(claim).isEmpty())
        .map(claim ->
            NodeObstacle.LOST_VOLUME.text() + claim.text("spec.volumeName") + "\" not found")
        .findFirst();
  }

  /** Returns why the pod may not go to a node; null if it may. */
  Refusal refusal(NodeLoad node) {
    if (claims.isEmpty()) {
      return null;
    } else if (taken) {
      return Refusal.resolvable(NodeObstacle.EXCLUSIVE_CLAIM.text());
    } else if (exceedsLimit(node)) {
      return Refusal.resolvable(NodeObstacle.VOLUME_LIMIT.text());
    }
    var reasons = new ArrayList<String>();
    if (!claims.stream().allMatch(claim -> VolumeMatching.isAt(volume(claim), node.node))) {
      reasons.add(NodeObstacle.VOLUME_PLACE.text());
    }
    if (choices(node).entrySet().stream()
        .anyMatch(one -> one.getValue().isEmpty() && !isProvisionable(one.getKey(), node))) {
      reasons.add(NodeObstacle.NO_VOLUME.text());
    }
    if (reasons.isEmpty() && !claims.stream().allMatch(claim -> isInZone(volume(claim), node))) {
      reasons.add(NodeObstacle.VOLUME_ZONE.text());
    }
    return reasons.isEmpty() ? null : new Refusal(reasons, false);
  }

  /** Returns another volume for each unbound claim; the empty tree where one must be created. */
  Map<Tree, Tree> choices(NodeLoad node) {
    var choices = new LinkedHashMap<Tree, Tree>();
    for (Unbound one : unbound) {
      choices.put(
          one.claim(),
          one.candidates().stream()
              .filter(volume ->
                  VolumeMatching.isAt(volume, node.node) && !choices.containsValue(volume))
              .findFirst()
              .orElse(Tree.EMPTY));
    }
    return choices;
  }

  private boolean isProvisionable(Tree claim, NodeLoad node) {
    Tree type = VolumeMatching.storageClass(claim, objects);
    return (selectedNode(claim).isEmpty() || selectedNode(claim).equals(node.name))
        && !type.text("provisioner").equals(VolumeMatching.NO_PROVISIONER)
        && (!type.has("allowedTopologies")
            || type.trees("allowedTopologies").stream().anyMatch(term -> meets(term, node)));
  }

  private static boolean meets(Tree topology, NodeLoad node) {
    return topology.trees("matchLabelExpressions").stream()
        .allMatch(one -> Selector.Requirement.of(one.put("operator", "In")).matches(node.labels));
  }

  /** A volume's label may list zones, joined by two underscores. A node in no zone takes any. */
  private static boolean isInZone(Tree volume, NodeLoad node) {
    return Nodes.zone(node.node).isEmpty()
        || TOPOLOGY.stream()
            .allMatch(level -> {
              String allowed = Nodes.topology(volume, level);
              return allowed.isEmpty()
                  || List.of(allowed.split("__", -1)).contains(Nodes.topology(node.node, level));
            });
  }

  /** Returns whether a CSI driver would have to attach more volumes than its CSINode allows. */
  private boolean exceedsLimit(NodeLoad node) {
    for (Tree driver :
        objects.find(ApiKind.CSI_NODE, "", node.name).orElse(Tree.EMPTY).trees("spec.drivers")) {
      var attached = new TreeSet<String>();
      node.pods.values().forEach(other -> attached.addAll(attachments(other.pod(), driver)));
      if (attached.addAll(attachments(pod, driver))
          && attached.size() > driver.number("allocatable.count", Long.MAX_VALUE)) {
        return true;
      }
    }
    return false;
  }

  private List<String> attachments(Tree user, Tree driver) {
    return claims(user)
        .filter(claim ->
            driver
                .text("name")
                .equals(
                    volume(claim).isEmpty()
                        ? VolumeMatching.storageClass(claim, objects).text("provisioner")
                        : volume(claim).text("spec.csi.driver")))
        .map(claim -> volume(claim).text("spec.csi.volumeHandle", claim.key()))
        .toList();
  }

  /**
   * Reserves the volumes for the unbound claims on a node, or asks for new ones there.
   *
   * @param failed runs if a request fails
   */
  void bind(NodeLoad node, VolumeMatching volumes, SyncPlan plan, Runnable failed) {
    choices(node)
        .forEach((claim, volume) -> {
          if (!volume.isEmpty()) {
            volumes.reserve(volume, claim, plan, failed);
          } else if (selectedNode(claim).isEmpty()) {
            plan.send(
                    ApiRequest.update(
                        ApiKind.CLAIM, claim.withAnnotation(StorageRules.SELECTED_NODE, node.name)))
                .next(result -> {
                  if (!result.succeeded()) {
                    failed.run();
                  }
                });
          }
        });
  }
}
