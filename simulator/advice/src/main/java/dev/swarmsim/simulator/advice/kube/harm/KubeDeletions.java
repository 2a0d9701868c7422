package dev.swarmsim.simulator.advice.kube.harm;

import dev.swarmsim.kubernetes.control.VolumeMatching;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.Observation;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeUnknowns;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.kube.rehearsal.PodShortfalls;
import dev.swarmsim.simulator.advice.kube.rehearsal.UserWrite;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Observes what was deleted: on request, as a consequence, and not to the end. */
final class KubeDeletions {

  private final KubeState before;
  private final KubeState after;
  private final KubeUnknowns unknowns;
  private final List<UserWrite> deletions;
  private final Set<String> requestedUids;

  KubeDeletions(KubeState before, KubeState after, List<UserWrite> writes, KubeUnknowns unknowns) {
    this.unknowns = unknowns;
    this.before = before;
    this.after = after;
    this.deletions =
        writes.stream()
            .filter(write -> write.deletes(write.request().kind()) && !write.before().isEmpty())
            .toList();
    this.requestedUids =
        deletions.stream().map(write -> write.before().uid()).collect(Collectors.toSet());
  }

  /** Returns whether the user has deleted a workload or what holds it, or has scaled it to zero. */
  boolean isRemoved(KubeWorkload workload) {
    Tree old = before.object(workload);
    Tree now = after.object(workload);
    if (before
        .objects()
        .find(ApiKind.NAMESPACE, "", workload.namespace())
        .filter(this::isRequested)
        .isPresent()) {
      return true;
    } else if (workload.is(ApiKind.POD)) {
      return isRequested(old);
    }
    return (!old.isEmpty() && now.isEmpty())
        || now.isDeleting()
        || now.number("spec.replicas", -1) == 0;
  }

  private boolean isRequested(Tree object) {
    return requestedUids.contains(object.uid());
  }

  List<Observation> observations() {
    var seen = new ArrayList<Observation>();
    before.objects().all(ApiKind.VOLUME).forEach(volume -> data(volume).ifPresent(seen::add));
    for (UserWrite write : deletions) {
      ApiKind kind = write.request().kind();
      after
          .version(kind, write.before())
          .ifPresent(object ->
              seen.add(
                  new Observation.Waiting(
                      "deletion",
                      new Harm.Subject(kind.resource().singular(), write.label()),
                      holder(kind, object))));
    }
    return seen;
  }

  /** The claim of an ephemeral volume belongs to its pod, and is meant to go with it. */
  private Optional<Observation> data(Tree volume) {
    Tree claim =
        before
            .objects()
            .find(ApiKind.CLAIM, VolumeMatching.claimKey(volume))
            .filter(one -> one.text("spec.volumeName").equals(volume.name()))
            .orElse(Tree.EMPTY);
    if (!volume.text("status.phase").matches("Bound|Released")
        || ApiKind.POD.controls(claim)
        || (!goes(ApiKind.VOLUME, volume) && !goes(ApiKind.CLAIM, claim))) {
      return Optional.empty();
    }
    boolean ofClaim = goes(ApiKind.CLAIM, claim);
    return Optional.of(
        new Observation.DeletedData(
            ofClaim
                ? new Harm.Subject("claim", claim.key())
                : new Harm.Subject("volume", volume.name()),
            isRequested(claim) || isRequested(volume),
            volume.text("spec.persistentVolumeReclaimPolicy").equals("Retain")
                ? "its storage keeps the data, but must be bound again by hand"
                : "its data is lost"));
  }

  private boolean goes(ApiKind kind, Tree old) {
    return !old.isEmpty()
        && after.version(kind, old).map(now -> now.isDeleting() && !old.isDeleting()).orElse(true);
  }

  /** Explains an object that is still being deleted. */
  private Harm.Reason holder(ApiKind kind, Tree object) {
    List<String> finalizers = object.texts(Owners.FINALIZERS);
    Optional<Harm.Reason> own =
        switch (kind) {
          case POD ->
              Optional.of(object)
                  .filter(pod -> !Pods.node(pod).isEmpty() && !after.isUp(Pods.node(pod)))
                  .map(pod -> PodShortfalls.terminating(after, pod));
          case CLAIM ->
              after.objects().withStorage(ApiKind.POD, object.key()).stream()
                  .filter(pod -> !Pods.node(pod).isEmpty())
                  .findFirst()
                  .map(pod ->
                      Harm.Reason.of("a pod of " + after.workload(pod).label() + " still uses it"));
          case VOLUME ->
              Optional.of(
                      Harm.Reason.of("it is bound to the claim " + VolumeMatching.claimKey(object))
                          .naming("claim", VolumeMatching.claimKey(object)))
                  .filter(_ -> object.text("status.phase").equals("Bound"));
          case NAMESPACE ->
              Stream.of(ApiKind.values())
                  .flatMap(inner ->
                      after.objects().in(inner, object.name()).stream()
                          .filter(Tree::isDeleting)
                          .map(one -> holder(inner, one)))
                  .min(Comparator.comparing(reason -> reason.doubt().isPresent()));
          default -> Optional.empty();
        };
    if (own.isPresent()) {
      return own.get();
    }
    String awaited =
        Prose.list(finalizers.isEmpty() ? object.texts("spec.finalizers") : finalizers);
    Optional<String> foreign =
        finalizers.stream().filter(KubeUnknowns::isForeignFinalizer).findFirst();
    String text =
        "the %s %s waits for the finalizers %s"
            .formatted(kind.resource().singular(), object.name(), awaited);
    return Harm.Reason.of(text).dependingOn(foreign.map(unknowns::ofFinalizer));
  }
}
