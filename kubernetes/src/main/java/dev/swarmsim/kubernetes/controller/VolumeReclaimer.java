package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.Notice;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.control.VolumeMatching;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.StorageRules;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.Optional;
import java.util.function.Consumer;

/** Sets the phase of a volume, and applies its reclaim policy when its claim is gone. */
final class VolumeReclaimer implements Controller {
  private static final long RESYNC_NANOS = 15 * Times.SECOND;

  private final VolumeMatching volumes = new VolumeMatching();

  @Override
  public String name() {
    return "persistentvolume-controller";
  }

  @Override
  public void changed(CacheChange change, Consumer<String> enqueue) {
    if (change.kind() == ApiKind.VOLUME) {
      volumes.put(change.object().name(), change.after());
      enqueue.accept(change.object().key());
    } else if (change.kind() == ApiKind.CLAIM) {
      volumes.referringTo(change.object().key()).map(Tree::key).forEach(enqueue);
    }
  }

  @Override
  public void sync(String key, SyncPlan plan) {
    plan.objects().find(ApiKind.VOLUME, key).ifPresent(volume -> sync(volume, plan));
  }

  private static void sync(Tree volume, SyncPlan plan) {
    Tree claim =
        plan.objects().find(ApiKind.CLAIM, VolumeMatching.claimKey(volume)).orElse(Tree.EMPTY);
    if (!volume.has("spec.claimRef.uid")) {
      plan.setStatus(ApiKind.VOLUME, volume, inPhase(volume, "Available", null));
    } else if (!claim.uid().equals(volume.text("spec.claimRef.uid"))) {
      reclamation(volume).ifPresent(request -> sendIfClaimIsGone(request, volume, plan));
    } else if (!claim.text("spec.volumeName", volume.name()).equals(volume.name())) {
      abandon(volume, plan);
    }
  }

  /** Frees a volume whose claim is bound to another one. */
  private static void abandon(Tree volume, SyncPlan plan) {
    if (volume.annotations().get(LocalProvisioner.PROVISIONED_BY) != null && isDisposable(volume)) {
      reclamation(volume).ifPresent(request -> send(request, volume, plan));
    } else {
      boolean chosen = volume.annotations().get(VolumeMatching.BOUND_BY_CONTROLLER) != null;
      plan.send(
          ApiRequest.update(
              ApiKind.VOLUME,
              volume
                  .without(chosen ? "spec.claimRef" : "spec.claimRef.uid")
                  .withAnnotation(VolumeMatching.BOUND_BY_CONTROLLER, null)));
    }
  }

  private static boolean isDisposable(Tree volume) {
    return volume.text("spec.persistentVolumeReclaimPolicy").equals("Delete");
  }

  private static Tree inPhase(Tree volume, String phase, String message) {
    return volume.with("status.phase", phase).with("status.message", message);
  }

  /**
   * Returns the next write for a volume without a claim.
   *
   * <p>A volume with the policy Recycle stays Released, where Kubernetes empties it with a pod. So
   * does one of a built-in provisioner ({@code kubernetes.io/}), which is not simulated. In
   * Kubernetes that one becomes Failed, unless the plug-in exists.
   */
  private static Optional<ApiRequest> reclamation(Tree volume) {
    String provisioner = volume.annotations().value(LocalProvisioner.PROVISIONED_BY);
    String path = volume.text("spec.hostPath.path");
    if (!volume.text("status.phase").matches("Released|Failed")) {
      return Optional.of(
          ApiRequest.updateStatus(ApiKind.VOLUME, inPhase(volume, "Released", null)));
    } else if (!isDisposable(volume) || volume.isDeleting()) {
      return Optional.empty();
    } else if (provisioner.equals(StorageRules.PROVISIONER)
        || (provisioner.isEmpty() && path.matches(".*/tmp/.+"))) {
      // The version protects a volume whose policy or claim has just been changed.
      return Optional.of(
          ApiRequest.delete(ApiKind.VOLUME, volume)
              .withBodyField(
                  "preconditions.resourceVersion", volume.at("metadata.resourceVersion")));
    } else if (!provisioner.isEmpty()
        || volume.has("spec.csi")
        || volume.text("status.phase").equals("Failed")) {
      // An external program is responsible, or the failure is already reported.
      return Optional.empty();
    }
    String failure =
        path.isEmpty()
            ? "error getting deleter volume plugin for volume \"%s\": no %svolume plugin matched"
                .formatted(volume.name(), volume.has("spec.nfs") ? "deletable " : "")
            : "host_path deleter only supports /tmp/.+ but received provided " + path;
    return Optional.of(ApiRequest.updateStatus(ApiKind.VOLUME, inPhase(volume, "Failed", failure)));
  }

  /** The cache may only lack a claim that is new, so the API server is asked. */
  private static void sendIfClaimIsGone(ApiRequest request, Tree volume, SyncPlan plan) {
    Tree reference = volume.tree("spec.claimRef");
    plan.send(ApiRequest.get(ApiKind.CLAIM, reference.text("namespace"), reference.text("name")))
        .next(result -> {
          if (LiveReads.isGone(result, reference.text("uid"))) {
            send(request, volume, plan);
          } else {
            plan.againAfter(RESYNC_NANOS);
          }
        });
  }

  private static void send(ApiRequest request, Tree volume, SyncPlan plan) {
    String failure = request.tree().text("status.message");
    plan.send(request)
        .then(result ->
            Optional.of(Notice.warning(volume, "VolumeFailedDelete", failure))
                .filter(_ -> result.succeeded() && !failure.isEmpty()));
  }
}
