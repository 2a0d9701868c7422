package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.Notice;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.control.VolumeMatching;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.StorageRules;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Binds a claim to a volume, or asks the provisioner of its class for one.
 *
 * <p>A binding has four writes: the volume's reference and phase, then those of the claim. So a
 * volume is protected from deletion before a pod can use it.
 */
final class VolumeBinder implements Controller {
  static final String PROVISIONER = "volume.kubernetes.io/storage-provisioner";

  private final VolumeMatching volumes = new VolumeMatching();

  /** The keys of the claims that are pending or lost. */
  private final Set<String> unbound = new TreeSet<>();

  @Override
  public String name() {
    return "persistentvolume-controller";
  }

  @Override
  public void changed(CacheChange change, Consumer<String> enqueue) {
    Tree after = change.after();
    switch (change.kind()) {
      case CLAIM -> {
        unbound.remove(change.object().key());
        if (!after.isEmpty() && !after.text("status.phase").equals("Bound")) {
          unbound.add(after.key());
        }
        enqueue.accept(change.object().key());
      }
      case VOLUME -> {
        volumes.put(change.object().name(), after);
        change.versions().stream()
            .filter(volume -> volume.has("spec.claimRef"))
            .map(VolumeMatching::claimKey)
            .forEach(enqueue);
        if (!after.isEmpty() && !after.has("spec.claimRef")) {
          unbound.forEach(enqueue);
        }
      }
      case STORAGE_CLASS -> unbound.forEach(enqueue);
      default -> {
        // Pods and nodes matter only through the scheduler's writes.
      }
    }
  }

  @Override
  public void sync(String key, SyncPlan plan) {
    plan.objects()
        .find(ApiKind.CLAIM, key)
        .ifPresent(claim -> {
          Optional<Tree> named =
              plan.objects().find(ApiKind.VOLUME, "", claim.text("spec.volumeName"));
          if (VolumeMatching.isBound(claim)) {
            keep(claim, named.orElse(Tree.EMPTY), plan);
          } else if (claim.has("spec.volumeName")) {
            named.ifPresent(volume -> request(claim, volume, plan));
          } else if (claim.annotations().get(VolumeMatching.BIND_COMPLETED) != null) {
            lose(
                claim,
                "ClaimLost",
                "Bound claim has lost reference to PersistentVolume. Data on the volume is"
                    + " lost!",
                plan);
          } else {
            search(claim, plan);
          }
        });
  }

  private void keep(Tree claim, Tree volume, SyncPlan plan) {
    if (volume.isEmpty()) {
      lose(
          claim,
          "ClaimLost",
          "Bound claim has lost its PersistentVolume. Data on the volume is lost!",
          plan);
    } else if (volume.has("spec.claimRef")
        && !volume.text("spec.claimRef.uid").equals(claim.uid())) {
      lose(
          claim,
          "ClaimMisbound",
          "Two claims are bound to the same volume, this one is bound incorrectly",
          plan);
    } else {
      bind(claim, volume, plan);
    }
  }

  private static void lose(Tree claim, String reason, String message, SyncPlan plan) {
    if (!claim.text("status.phase").equals("Lost")) {
      plan.send(
          ApiRequest.updateStatus(ApiKind.CLAIM, claim.put("status", Tree.of("phase", "Lost"))));
      plan.report(Notice.warning(claim, reason, message));
    }
  }

  /** Binds a claim to the volume that its author has named. */
  private void request(Tree claim, Tree volume, SyncPlan plan) {
    Optional<String> mismatch = VolumeMatching.mismatch(volume, claim);
    if (VolumeMatching.isFor(volume, claim)
        || (!volume.has("spec.claimRef") && mismatch.isEmpty())) {
      bind(claim, volume, plan);
    } else if (volume.has("spec.claimRef")) {
      plan.report(
          Notice.warning(
              claim,
              "FailedBinding",
              "volume \"%s\" already bound to a different claim.".formatted(volume.name())));
    } else {
      plan.report(
          Notice.warning(
              claim,
              "VolumeMismatch",
              "Cannot bind to requested volume \"%s\": %s"
                  .formatted(volume.name(), mismatch.orElseThrow())));
    }
  }

  private void search(Tree claim, SyncPlan plan) {
    ObjectCache objects = plan.objects();
    boolean waits = VolumeMatching.waitsForPod(claim, objects);
    Optional<Tree> best = volumes.best(claim, waits);
    Optional<Tree> standard = defaultClass(objects);
    if (best.isPresent()) {
      bind(claim, objects.find(ApiKind.VOLUME, best.get().key()).orElseThrow(), plan);
    } else if (!claim.has("spec.storageClassName") && standard.isPresent()) {
      plan.send(
          ApiRequest.update(
              ApiKind.CLAIM, claim.with("spec.storageClassName", standard.get().name())));
    } else if (waits && claim.annotations().get(StorageRules.SELECTED_NODE) == null) {
      plan.report(
          Notice.normal(
              claim,
              "WaitForFirstConsumer",
              "waiting for first consumer to be created before binding"));
    } else if (claim.text("spec.storageClassName").isEmpty()) {
      plan.report(
          Notice.normal(
              claim,
              "FailedBinding",
              "no persistent volumes available for this claim and no storage class is set"));
    } else {
      provision(claim, plan);
    }
  }

  /** Returns the newest of the default classes. */
  private static Optional<Tree> defaultClass(ObjectCache objects) {
    return objects.all(ApiKind.STORAGE_CLASS).stream()
        .filter(type -> type.annotations().value(StorageRules.DEFAULT_CLASS).equals("true"))
        .max(Comparator.comparing(type -> type.text("metadata.creationTimestamp")));
  }

  private static void provision(Tree claim, SyncPlan plan) {
    Tree type = VolumeMatching.storageClass(claim, plan.objects());
    String provisioner = type.text("provisioner");
    if (type.isEmpty() || provisioner.equals(VolumeMatching.NO_PROVISIONER)) {
      plan.report(
          Notice.warning(
              claim,
              "ProvisioningFailed",
              type.isEmpty()
                  ? "storageclass.storage.k8s.io \"%s\" not found"
                      .formatted(claim.text("spec.storageClassName"))
                  : "no volume plugin matched name: " + provisioner));
    } else if (!claim.annotations().value(PROVISIONER).equals(provisioner)) {
      plan.send(
              ApiRequest.update(
                  ApiKind.CLAIM,
                  claim
                      .withAnnotation(PROVISIONER, provisioner)
                      .withAnnotation(
                          "volume.beta.kubernetes.io/storage-provisioner", provisioner)))
          .reports(
              claim,
              "ExternalProvisioning",
              "Waiting for a volume to be created either by the external provisioner '"
                  + provisioner
                  + "' or manually by the system administrator. If volume creation is delayed,"
                  + " please verify that the provisioner is running and correctly registered.");
    }
  }

  /** Plans the next write of a binding. */
  private void bind(Tree claim, Tree volume, SyncPlan plan) {
    if (!volume.text("spec.claimRef.uid").equals(claim.uid())) {
      volumes.reserve(volume, claim, plan, () -> {});
    } else if (!volume.text("status.phase").equals("Bound")) {
      plan.send(
          ApiRequest.updateStatus(
              ApiKind.VOLUME, volume.with("status.phase", "Bound").without("status.message")));
    } else if (!VolumeMatching.isBound(claim)) {
      Tree chosen =
          claim.has("spec.volumeName")
              ? claim
              : claim
                  .with("spec.volumeName", volume.name())
                  .withAnnotation(VolumeMatching.BOUND_BY_CONTROLLER, "yes");
      plan.send(
          ApiRequest.update(
              ApiKind.CLAIM, chosen.withAnnotation(VolumeMatching.BIND_COMPLETED, "yes")));
    } else {
      plan.setStatus(
          ApiKind.CLAIM,
          claim,
          claim
              .with("status.phase", "Bound")
              .with("status.accessModes", volume.at("spec.accessModes"))
              .withDefault("status.capacity", volume.at("spec.capacity")));
    }
  }
}
