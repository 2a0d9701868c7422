package dev.swarmsim.simulator.kube.check;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Checks that a claim stays while a pod runs with it, and a volume while it is bound to a claim.
 *
 * <p>A user who edits their finalizers gives up this guarantee.
 */
final class VolumesKept implements PlaneListener {

  private final CheckContext context;

  /** The uids of the claims and volumes whose finalizers a user has written. */
  private final Set<String> unprotected = new TreeSet<>();

  VolumesKept(CheckContext context) {
    this.context = context;
  }

  private static boolean isStorage(ApiKind kind) {
    return kind == ApiKind.CLAIM || kind == ApiKind.VOLUME;
  }

  @Override
  public Optional<Consumer<ApiResult>> began(String node, ApiRequest request) {
    // Only users name a field manager. An update writes all fields.
    if (isStorage(request.kind())
        && !request.option("fieldManager").isEmpty()
        && (request.verb() == ApiRequest.Verb.UPDATE
            || (request.verb() == ApiRequest.Verb.PATCH
                && request.body().toString().contains("finalizers")))) {
      context
          .committed()
          .objects()
          .find(request.kind(), request.key())
          .ifPresent(object -> unprotected.add(object.uid()));
    }
    return Optional.empty();
  }

  @Override
  public void committed(CommittedChange change) {
    Tree gone = change.before();
    if (!isStorage(change.kind()) || !change.after().isEmpty() || unprotected.remove(gone.uid())) {
      return;
    }
    ObjectCache objects = context.committed().objects();
    if (change.kind() == ApiKind.VOLUME) {
      objects
          .find(
              ApiKind.CLAIM, gone.text("spec.claimRef.namespace"), gone.text("spec.claimRef.name"))
          .filter(claim -> claim.uid().equals(gone.text("spec.claimRef.uid")))
          .filter(claim -> claim.text("status.phase").equals("Bound"))
          .filter(claim -> claim.text("spec.volumeName").equals(gone.name()))
          .ifPresent(claim ->
              context.fail(
                  "a volume is removed while it is bound",
                  "%s is bound to %s".formatted(gone.name(), claim.key())));
    } else {
      objects.in(ApiKind.POD, gone.namespace()).stream()
          .filter(pod -> Pods.claims(pod).contains(gone.name()) && runsWith(pod, gone))
          .findFirst()
          .ifPresent(pod ->
              context.fail(
                  "a claim is removed while a pod uses it",
                  "%s runs with %s".formatted(pod.key(), gone.name())));
    }
  }

  /**
   * A pod that is deleted by force counts as stopped. One that was created after the deletion of
   * the claim may have come after the controller's last look.
   */
  private static boolean runsWith(Tree pod, Tree claim) {
    return Pods.phase(pod).equals("Running")
        && pod.number("metadata.deletionGracePeriodSeconds", 1) > 0
        && (!claim.isDeleting()
            || pod.text("status.startTime").compareTo(claim.text("metadata.deletionTimestamp"))
                < 0);
  }
}
