package dev.swarmsim.simulator.kube;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.AttachableDisk;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.StorageRules;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.imported.ClusterCapture;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Stands in for the drivers of the imported storage classes. A new volume is tied to its node or
 * its zone as the class's imported volumes are. If there are none, it is tied to the zone, or to
 * the node if the driver is called local, as that of k3s is. One that many nodes may write is then
 * tied to nothing.
 */
final class AssumedProvisioner implements Controller {
  private static final Pattern DIRECTORIES = Pattern.compile("local|hostpath|file|smb|fs\\b");

  private final ClusterCapture capture;

  /** The uids of the claims that were pending, for which the real driver has provided nothing. */
  private final Set<String> failing = new TreeSet<>();

  AssumedProvisioner(ClusterCapture capture) {
    this.capture = capture;
    capture.all(ApiKind.CLAIM).stream()
        .filter(claim -> isDue(claim, storageClass(claim)))
        .forEach(claim -> failing.add(claim.uid()));
  }

  @Override
  public String name() {
    return "assumed-provisioner";
  }

  private Tree storageClass(Tree claim) {
    return capture.all(ApiKind.STORAGE_CLASS).stream()
        .filter(type -> type.name().equals(claim.text("spec.storageClassName")))
        .findFirst()
        .orElse(Tree.EMPTY);
  }

  private static boolean isDue(Tree claim, Tree type) {
    return !claim.has("spec.volumeName")
        && !type.isEmpty()
        && !List.of("kubernetes.io/no-provisioner", StorageRules.PROVISIONER)
            .contains(type.text("provisioner"))
        && (type.text("volumeBindingMode").equals("Immediate")
            || claim.annotations().get(StorageRules.SELECTED_NODE) != null);
  }

  @Override
  public void changed(CacheChange change, Consumer<String> enqueue) {
    if (change.kind() == ApiKind.CLAIM && !change.after().isEmpty()) {
      enqueue.accept(change.after().key());
    }
  }

  @Override
  public void sync(String key, SyncPlan plan) {
    ObjectCache objects = plan.objects();
    Tree claim = objects.find(ApiKind.CLAIM, key).orElse(Tree.EMPTY);
    Tree type = storageClass(claim);
    String name = "pvc-" + claim.uid();
    if (!isDue(claim, type)
        || failing.contains(claim.uid())
        || objects.find(ApiKind.VOLUME, "", name).isPresent()) {
      return;
    }
    List<Tree> nodes = List.copyOf(objects.all(ApiKind.NODE));
    Tree node =
        objects
            .find(ApiKind.NODE, "", claim.annotations().value(StorageRules.SELECTED_NODE))
            .orElseGet(() ->
                nodes.isEmpty() ? Tree.EMPTY : nodes.get(plan.random().nextInt(nodes.size())));
    List<Tree> place =
        topologyKeys(type, claim)
            .filter(label -> node.labels().get(label) != null)
            .map(label ->
                Tree.of("key", label, "operator", "In").plus("values", node.labels().value(label)))
            .toList();
    Tree volume =
        ApiKind.VOLUME
            .named("", name)
            // The simulation deletes only the volumes of its own provisioner.
            .withAnnotation("pv.kubernetes.io/provisioned-by", StorageRules.PROVISIONER)
            .with("spec.accessModes", claim.at("spec.accessModes"))
            .with("spec.capacity", claim.at("spec.resources.requests"))
            .with("spec.claimRef", Owners.objectReference(claim))
            .with("spec.storageClassName", type.name())
            .with("spec.volumeMode", claim.at("spec.volumeMode"))
            .with("spec.persistentVolumeReclaimPolicy", type.get("reclaimPolicy"))
            .edit(
                "spec",
                spec ->
                    driver(type, claim)
                        .map(driver ->
                            spec.put("csi", Tree.of("driver", driver, "volumeHandle", name)))
                        .orElseGet(() -> spec.with("hostPath.path", "/var/local-path/" + name)))
            .with(
                "spec.nodeAffinity.required.nodeSelectorTerms",
                place.isEmpty() ? null : List.of(Tree.of("matchExpressions", place)));
    plan.send(ApiRequest.create(ApiKind.VOLUME, volume))
        .reports(
            claim,
            "ProvisioningSucceeded",
            "swarmsim assumes that the driver provisions volume " + name);
  }

  private Optional<Tree> importedVolume(Tree type) {
    return capture.all(ApiKind.VOLUME).stream()
        .filter(volume -> volume.text("spec.storageClassName").equals(type.name()))
        .findFirst();
  }

  /**
   * Returns the driver of a new volume; empty if it is a directory. Without any evidence, the
   * provisioner's name decides.
   */
  private Optional<String> driver(Tree type, Tree claim) {
    String name = type.text("provisioner");
    boolean isDriver =
        capture.all(ApiKind.CSI_DRIVER).stream().anyMatch(one -> one.name().equals(name))
            || (AttachableDisk.isExclusive(claim) && !DIRECTORIES.matcher(name).find());
    return importedVolume(type)
        .map(volume -> AttachableDisk.of(volume).map(AttachableDisk::driver))
        .orElseGet(() -> Optional.of(name.replaceAll("[^a-zA-Z0-9.-]", "-")).filter(_ -> isDriver));
  }

  private Stream<String> topologyKeys(Tree type, Tree claim) {
    return importedVolume(type)
        .map(volume ->
            volume.trees("spec.nodeAffinity.required.nodeSelectorTerms").stream()
                .limit(1)
                .flatMap(term -> term.trees("matchExpressions").stream())
                .map(requirement -> requirement.text("key")))
        .orElseGet(() ->
            claim.texts("spec.accessModes").contains("ReadWriteMany")
                ? Stream.empty()
                : Stream.of(
                    type.text("provisioner").contains("local")
                        ? "kubernetes.io/hostname"
                        : Nodes.ZONE));
  }
}
