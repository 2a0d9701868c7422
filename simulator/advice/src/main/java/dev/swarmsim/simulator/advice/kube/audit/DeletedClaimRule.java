package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds claims that were deleted, and exist only as long as their pods do. */
final class DeletedClaimRule {
  private DeletedClaimRule() {}

  static Stream<Weakness> find(AuditedKube cluster) {
    return cluster.state().objects().all(ApiKind.CLAIM).stream()
        .filter(Tree::isDeleting)
        .flatMap(claim -> find(cluster.state(), claim).stream());
  }

  private static Optional<Weakness> find(KubeState state, Tree claim) {
    List<String> users =
        state.objects().withStorage(ApiKind.POD, claim.key()).stream()
            .filter(Pods::isActive)
            .map(pod -> state.workload(pod).label())
            .distinct()
            .toList();
    String volume = claim.text("spec.volumeName");
    boolean retained =
        state
            .objects()
            .find(ApiKind.VOLUME, "", volume)
            .filter(one -> one.text("spec.persistentVolumeReclaimPolicy").equals("Retain"))
            .isPresent();
    return users.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Weakness(
                KubeAuditRule.CLAIM_DELETED,
                retained ? Severity.HIGH : Severity.CRITICAL,
                claim.key(),
                "The claim %s is being deleted, and goes%s as soon as the pods of %s stop."
                    .formatted(claim.key(), retained ? "" : ", with its data,", Prose.list(users)),
                new Weakness.Visible(KubectlRemedies.on(claim, "describe")),
                List::of,
                "A deletion cannot be undone. Make sure that the volume %s has the reclaim policy Retain, and bind the volume to a new claim afterwards."
                    .formatted(volume)));
  }
}
