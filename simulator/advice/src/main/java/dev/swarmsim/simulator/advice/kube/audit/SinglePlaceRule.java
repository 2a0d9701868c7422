package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.survive.Loss;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds workloads that may run on only one node, or in one zone. */
final class SinglePlaceRule {
  private SinglePlaceRule() {}

  static Stream<Weakness> find(AuditedKube cluster) {
    // Workloads without a selector of their own are confined together, and by the cluster.
    var shared = new HashSet<String>();
    return cluster.eachRunning(SinglePlaceRule::find).filter(one -> shared.add(one.subject()));
  }

  /** Returns the failure that takes every node on which a workload may run. */
  static Optional<Loss<Tree>> confinement(AuditedKube cluster, KubeWorkload workload) {
    return cluster.covering(
        Stream.concat(
                cluster.places(workload).stream(),
                cluster.state().ready(workload).stream()
                    .map(pod -> Tree.of("spec", AuditedKube.selectors(pod)))
                    .distinct()
                    .flatMap(pod -> cluster.eligible(pod).stream()))
            .toList());
  }

  private static Optional<Weakness> find(AuditedKube cluster, KubeWorkload workload) {
    // A failure that costs the quorum is a finding of its own.
    return confinement(cluster, workload)
        .filter(loss -> !workload.is(ApiKind.POD) && cluster.keepsQuorum(loss))
        .map(loss -> weakness(cluster, workload, loss));
  }

  private static Weakness weakness(AuditedKube cluster, KubeWorkload workload, Loss<Tree> loss) {
    Tree pod = cluster.sample(workload);
    Weakness.Trial trial =
        Event.loss(loss, Tree::name).shows(run -> run.outage(workload.subject()));
    var doubts = new ArrayList<>(cluster.placementDoubts(pod, cluster.lostZones(loss)));
    if (!PodTraits.isReplaced(pod)) {
      cluster.unknowns().ofController(cluster.state(), workload).ifPresent(doubts::add);
    }
    String place = AuditedKube.at(loss);
    Severity severity = AuditedKube.isNode(loss) ? Severity.HIGH : Severity.MEDIUM;
    if (AuditedKube.covers(loss, cluster.open(pod))) {
      String text =
          "New pods can run " + place + " alone: the other nodes are cordoned or tainted.";
      return new Weakness(KubeAuditRule.SINGLE_PLACE, severity, loss.name(), text, trial)
          .curedBy(() -> KubectlRemedies.uncordon(cluster).toList())
          .advising("Or add a node.")
          .dependingOn(doubts);
    }
    String setting = pod.has("spec." + Nodes.REQUIRED_AFFINITY) ? "node affinity" : "nodeSelector";
    String text =
        "%s can run %s alone, because of its %s.".formatted(workload.label(), place, setting);
    String subject = cluster.subject(workload);
    if (!PodTraits.dataVolumes(pod).isEmpty()) {
      return new Weakness(KubeAuditRule.SINGLE_PLACE, Severity.MEDIUM, subject, text, trial)
          .advising(
              "If the program must stay with its data, replicate or back up the data, and waive"
                  + " this.")
          .dependingOn(doubts);
    }
    Tree object = cluster.state().object(workload);
    return new Weakness(KubeAuditRule.SINGLE_PLACE, severity, subject, text, trial)
        .curedBy(() -> KubectlRemedies.morePlaces(cluster, object, pod, loss.nodes()).toList())
        .advising("Or add a node on which the program can run.")
        .dependingOn(doubts);
  }
}
