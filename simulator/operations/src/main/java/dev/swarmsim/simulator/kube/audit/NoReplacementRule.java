package dev.swarmsim.simulator.kube.audit;

import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.audit.Severity;
import dev.swarmsim.simulator.audit.Weakness;
import dev.swarmsim.simulator.kube.harm.PodLevels;
import dev.swarmsim.simulator.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.survive.Loss;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds workloads that run on one node, and whose pods nothing replaces when it is lost. */
final class NoReplacementRule {
  private static final int TOLERATED_SECONDS = 300;

  private NoReplacementRule() {}

  static Stream<Weakness> find(AuditedKube cluster) {
    return cluster.eachRunning(NoReplacementRule::find);
  }

  private static Optional<Weakness> find(AuditedKube cluster, KubeWorkload workload) {
    List<Tree> pods = cluster.state().ready(workload);
    Tree object = cluster.state().object(workload);
    Tree pod = pods.getFirst();
    // Several pods on one node are a matter of spreading, and a pod that cannot move is one of its
    // place.
    Optional<Loss<Tree>> place =
        workload.is(ApiKind.POD)
            ? cluster.covering(cluster.places(workload))
            : cluster.commonPlace(workload);
    if (object.isEmpty()
        || pods.size() > 1
        || PodTraits.isReplaced(pod)
        || cluster.unknowns().isReplacedByOperator(cluster.state().objects(), pod)
        || place.filter(cluster::keepsQuorum).isEmpty()) {
      return Optional.empty();
    }
    String subject = cluster.subject(workload);
    KubeTrial trial = KubeTrial.powerCut(place.get(), run -> run.outage(workload));
    if (workload.is(ApiKind.POD)) {
      return Optional.of(
          new Weakness(
              KubeAuditRule.NO_REPLACEMENT,
              Severity.HIGH,
              subject,
              workload.label()
                  + " is a pod without a controller. A drain needs --force, and then deletes the"
                  + " pod for good.",
              trial,
              List::of,
              "Put the pod's spec into a Deployment."));
    } else if (workload.is(ApiKind.STATEFUL_SET)) {
      return Optional.of(
          new Weakness(
              KubeAuditRule.NO_REPLACEMENT,
              Severity.MEDIUM,
              subject,
              workload.label()
                  + " is a stateful set with one pod, which is not replaced while its lost node is"
                  + " in the cluster.",
              KubeTrial.powerCut(
                  place.get(),
                  run -> run.outage(workload).map(any -> "the pod stays on that node for good")),
              () ->
                  List.of(
                      KubectlRemedies.forceDelete(cluster.state(), pods)
                          .asRecovery()
                          .provided(
                              "Use the fix after the failure, and only if the node is really"
                                  + " off.")),
              "If your provider removes lost nodes, or this is in your runbook, waive this.",
              cluster.unknowns().ofStranded(object).stream().toList()));
    }
    // The first toleration that matches a taint decides.
    var tolerations =
        new ArrayList<>(
            Stream.of(Nodes.UNREACHABLE, Nodes.NOT_READY)
                .map(
                    key ->
                        Tree.of(
                            "key",
                            key,
                            "operator",
                            "Exists",
                            "effect",
                            "NoExecute",
                            "tolerationSeconds",
                            TOLERATED_SECONDS))
                .toList());
    object.trees(KubectlRemedies.POD + "tolerations").stream()
        .filter(one -> !List.of(Nodes.UNREACHABLE, Nodes.NOT_READY).contains(one.text("key")))
        .forEach(tolerations::add);
    return Optional.of(
        new Weakness(
            KubeAuditRule.NO_REPLACEMENT,
            Severity.HIGH,
            subject,
            "The only pod of %s tolerates a lost node for ever.".formatted(workload.label()),
            trial,
            () ->
                PodLevels.rolls(object)
                    ? List.of(
                        KubectlRemedies.set(
                            object, KubectlRemedies.POD + "tolerations", tolerations))
                    : List.of(),
            "Or tolerate only the taints that the pod needs."));
  }
}
