package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.kube.harm.PodLevels;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.survive.Loss;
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
    Event loss = Event.loss(place.get(), Tree::name);
    return Optional.of(
        workload.is(ApiKind.STATEFUL_SET)
            ? stateful(cluster, workload, loss)
            : other(cluster, workload, loss));
  }

  private static Weakness stateful(AuditedKube cluster, KubeWorkload workload, Event loss) {
    KubeState state = cluster.state();
    String subject = cluster.subject(workload);
    String text =
        workload.label()
            + " is a stateful set with one pod, which is not replaced while its lost node is in the"
            + " cluster.";
    String harm = "the pod stays on that node for good";
    Weakness.Trial trial = loss.shows(run -> run.outage(workload.subject()).map(_ -> harm));
    Remedy delete =
        KubectlRemedies.forceDelete(state, state.ready(workload))
            .provided("Use the fix after the failure, and only if the node is really off.");
    return new Weakness(KubeAuditRule.NO_REPLACEMENT, Severity.MEDIUM, subject, text, trial)
        .curedBy(() -> List.of(delete.asRecovery()))
        .advising("If your provider removes lost nodes, or this is in your runbook, waive this.")
        .dependingOn(cluster.unknowns().ofStranded(state.object(workload)).stream().toList());
  }

  private static Weakness other(AuditedKube cluster, KubeWorkload workload, Event loss) {
    String subject = cluster.subject(workload);
    Weakness.Trial trial = loss.shows(run -> run.outage(workload.subject()));
    if (workload.is(ApiKind.POD)) {
      String text =
          workload.label()
              + " is a pod without a controller. A drain needs --force, and then deletes the pod"
              + " for good.";
      return new Weakness(KubeAuditRule.NO_REPLACEMENT, Severity.HIGH, subject, text, trial)
          .advising("Put the pod's spec into a Deployment.");
    }
    Tree object = cluster.state().object(workload);
    String text = "The only pod of %s tolerates a lost node for ever.".formatted(workload.label());
    return new Weakness(KubeAuditRule.NO_REPLACEMENT, Severity.HIGH, subject, text, trial)
        .curedBy(() -> PodLevels.rolls(object) ? List.of(limitTolerations(object)) : List.of())
        .advising("Or tolerate only the taints that the pod needs.");
  }

  /** The first toleration that matches a taint decides. */
  private static Remedy limitTolerations(Tree object) {
    List<String> keys = List.of(Nodes.UNREACHABLE, Nodes.NOT_READY);
    var tolerations = new ArrayList<Tree>();
    for (String key : keys) {
      Tree toleration = Tree.of("key", key, "operator", "Exists", "effect", "NoExecute");
      tolerations.add(toleration.put("tolerationSeconds", TOLERATED_SECONDS));
    }
    String path = KubectlRemedies.POD + "tolerations";
    object.trees(path).stream()
        .filter(one -> !keys.contains(one.text("key")))
        .forEach(tolerations::add);
    return KubectlRemedies.set(object, path, tolerations);
  }
}
