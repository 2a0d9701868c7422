package dev.swarmsim.simulator.kube.audit;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.audit.Remedy;
import dev.swarmsim.simulator.audit.Severity;
import dev.swarmsim.simulator.audit.Weakness;
import dev.swarmsim.simulator.kube.harm.PodLevels;
import dev.swarmsim.simulator.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.survive.Loss;
import dev.swarmsim.simulator.text.Prose;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds workloads whose volumes keep all their pods on one node or in one zone. */
final class TiedVolumeRule {
  private TiedVolumeRule() {}

  static Stream<Weakness> find(AuditedKube cluster) {
    boolean hasClaims =
        cluster.state().objects().all(ApiKind.POD).stream()
            .anyMatch(pod -> !Pods.claims(pod).isEmpty());
    return Stream.concat(
        cluster.eachRunning(TiedVolumeRule::find),
        KubeAuditRule.VOLUME_TIED.unexamined(
            hasClaims ? cluster.unread(ApiKind.CLAIM, ApiKind.VOLUME) : List.of()));
  }

  private static Optional<Weakness> find(AuditedKube cluster, KubeWorkload workload) {
    KubeState state = cluster.state();
    List<Tree> pods = state.ready(workload);
    if (workload.is(ApiKind.POD)
        || pods.stream().anyMatch(pod -> lastingClaims(pod).isEmpty())
        || SinglePlaceRule.confinement(cluster, workload).isPresent()) {
      return Optional.empty();
    }
    List<Tree> nodes =
        Stream.concat(
                cluster.places(workload).stream(),
                pods.stream().flatMap(pod -> cluster.reachable(pod).stream()))
            .toList();
    return cluster
        .covering(nodes)
        .map(
            loss -> {
              boolean single = state.desired(workload) == 1;
              return new Weakness(
                  KubeAuditRule.VOLUME_TIED,
                  single ? Severity.MEDIUM : Severity.HIGH,
                  cluster.subject(workload),
                  single
                      ? "%s has one pod, and its volume keeps that pod %s."
                          .formatted(workload.label(), AuditedKube.at(loss))
                      : "All %s pods of %s are kept %s by their volumes."
                          .formatted(pods.size(), workload.label(), AuditedKube.at(loss)),
                  KubeTrial.powerCut(
                      loss,
                      run ->
                          run.outage(workload)
                              .map(
                                  harm ->
                                      workload.is(ApiKind.STATEFUL_SET)
                                          ? "no pod is ready, and no other node can reach the data"
                                          : harm)),
                  () -> remedies(cluster, workload, loss),
                  "Otherwise replicate the data, or use storage that every zone reaches. If the"
                      + " outage is acceptable, waive this.",
                  cluster
                      .unknowns()
                      .ofController(state, workload)
                      .filter(any -> !PodTraits.isReplaced(pods.getFirst()))
                      .stream()
                      .toList());
            });
  }

  /** The claim of an ephemeral volume is created again with its pod. */
  private static List<Tree> lastingClaims(Tree pod) {
    return pod.trees("spec.volumes").stream()
        .filter(volume -> volume.has("persistentVolumeClaim"))
        .toList();
  }

  private static List<Remedy> remedies(
      AuditedKube cluster, KubeWorkload workload, Loss<Tree> loss) {
    Tree object = cluster.state().object(workload);
    int replicas = cluster.state().desired(workload);
    if (object.has("spec.volumeClaimTemplates")) {
      // A second pod of a program that runs alone would serve other data under the same name.
      return replicas == 1
          ? List.of()
          : KubectlRemedies.spread(cluster, workload).stream()
              .limit(1)
              .map(
                  spread -> {
                    Remedy more = KubectlRemedies.scale(cluster, workload, replicas + 1);
                    return spread
                        .then(more)
                        .inSource(spread.source() + ", and spec.replicas: " + (replicas + 1))
                        .provided(
                            "The program must copy the data to the new pod, and work without those "
                                + AuditedKube.at(loss)
                                + ".");
                  })
              .toList();
    }
    List<Tree> shared =
        lastingClaims(object.tree("spec.template")).stream()
            .map(
                volume ->
                    Tree.of(
                        "name",
                        volume.text("name"),
                        "persistentVolumeClaim",
                        Tree.Null.NULL,
                        "nfs",
                        Tree.of(
                            "server",
                            "NFS-SERVER",
                            "path",
                            "/EXPORT/" + volume.text("persistentVolumeClaim.claimName"))))
            .toList();
    return shared.isEmpty() || !workload.is(ApiKind.DEPLOYMENT) || !PodLevels.rolls(object)
        ? List.of()
        : List.of(
            KubectlRemedies.patch(
                    object,
                    Tree.EMPTY.with(KubectlRemedies.POD + "volumes", shared),
                    "replace the claim of the volume %s by storage that every zone reaches"
                        .formatted(
                            Prose.list(shared.stream().map(one -> one.text("name")).toList())))
                .provided("Copy the data to your server first; the program must support NFS."));
  }
}
