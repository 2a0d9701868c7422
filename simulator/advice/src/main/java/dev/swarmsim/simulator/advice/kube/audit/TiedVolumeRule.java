package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.audit.Aftermath;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.kube.harm.PodLevels;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.survive.Loss;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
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
    return cluster.covering(nodes).map(loss -> weakness(cluster, workload, loss));
  }

  private static Weakness weakness(AuditedKube cluster, KubeWorkload workload, Loss<Tree> loss) {
    KubeState state = cluster.state();
    boolean single = state.desired(workload) == 1;
    String place = AuditedKube.at(loss);
    String text =
        single
            ? "%s has one pod, and its volume keeps that pod %s.".formatted(workload.label(), place)
            : "All %s pods of %s are kept %s by their volumes."
                .formatted(state.ready(workload).size(), workload.label(), place);
    Optional<String> doubt =
        PodTraits.isReplaced(cluster.sample(workload))
            ? Optional.empty()
            : cluster.unknowns().ofController(state, workload);
    Weakness.Trial trial = Event.loss(loss, Tree::name).shows(run -> explain(run, workload));
    Severity severity = single ? Severity.MEDIUM : Severity.HIGH;
    return new Weakness(KubeAuditRule.VOLUME_TIED, severity, cluster.subject(workload), text, trial)
        .curedBy(() -> remedies(cluster, workload, loss))
        .advising(
            "Otherwise replicate the data, or use storage that every zone reaches. If the outage is"
                + " acceptable, waive this.")
        .dependingOn(doubt.stream().toList());
  }

  private static Optional<String> explain(Aftermath run, KubeWorkload workload) {
    Optional<String> outage = run.outage(workload.subject());
    return outage.isPresent() && workload.is(ApiKind.STATEFUL_SET)
        ? Optional.of("no pod is ready, and no other node can reach the data")
        : outage;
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
      List<Remedy> spread = replicas == 1 ? List.of() : KubectlRemedies.spread(cluster, workload);
      if (spread.isEmpty()) {
        return List.of();
      }
      Remedy more = spread.getFirst().then(KubectlRemedies.scale(cluster, workload, replicas + 1));
      String source = spread.getFirst().source() + ", and spec.replicas: " + (replicas + 1);
      String condition = "The program must copy the data to the new pod, and work without those ";
      return List.of(more.inSource(source).provided(condition + AuditedKube.at(loss) + "."));
    }
    var shared = new ArrayList<Tree>();
    for (Tree volume : lastingClaims(object.tree("spec.template"))) {
      String path = "/EXPORT/" + volume.text("persistentVolumeClaim.claimName");
      Tree nfs = Tree.of("server", "NFS-SERVER", "path", path);
      shared.add(
          Tree.of(
              "name", volume.text("name"), "persistentVolumeClaim", Tree.Null.NULL, "nfs", nfs));
    }
    if (shared.isEmpty() || !workload.is(ApiKind.DEPLOYMENT) || !PodLevels.rolls(object)) {
      return List.of();
    }
    String names = Prose.list(shared.stream().map(one -> one.text("name")).toList());
    String source =
        "replace the claim of the volume " + names + " by storage that every zone reaches";
    Tree patch = Tree.EMPTY.with(KubectlRemedies.POD + "volumes", shared);
    return List.of(
        KubectlRemedies.patch(object, patch, source)
            .asMigration()
            .provided("Copy the data to your server first; the program must support NFS."));
  }
}
