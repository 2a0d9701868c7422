package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.scheduling.NodeObstacle;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.advice.kube.harm.PodLevels;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.kube.rehearsal.PodShortfalls;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds workloads that lack ready pods now. */
final class NotRunningRule {
  private NotRunningRule() {}

  static Stream<Weakness> find(AuditedKube cluster) {
    Set<String> rejected =
        Stream.of(ApiKind.DEPLOYMENT, ApiKind.REPLICA_SET, ApiKind.REPLICATION_CONTROLLER)
            .flatMap(kind -> cluster.imported(kind).stream())
            .filter(object -> Conditions.holds(object, "ReplicaFailure"))
            .map(Tree::uid)
            .collect(Collectors.toSet());
    var found = new ArrayList<Weakness>();
    for (KubeWorkload workload : cluster.lasting().toList()) {
      if (isShort(cluster.state(), workload)) {
        shortage(cluster, workload).ifPresent(found::add);
      } else if (rejected.contains(cluster.state().object(workload).uid())
          && wasNotReproduced(cluster, workload)) {
        found.add(rejection(cluster, workload));
      }
    }
    return found.stream();
  }

  private static boolean isShort(KubeState state, KubeWorkload workload) {
    // A daemon set that tolerates a lost node keeps counting it.
    long onLostNodes =
        !workload.is(ApiKind.DAEMON_SET)
            ? 0
            : state.pods(workload).stream()
                .filter(pod ->
                    !state.isUp(
                        Pods.node(pod).isEmpty() ? Nodes.pinned(pod.tree("spec")) : Pods.node(pod)))
                .count();
    return state.ready(workload).size() + onLostNodes < state.desired(workload);
  }

  private static Optional<Weakness> shortage(AuditedKube cluster, KubeWorkload workload) {
    KubeState state = cluster.state();
    // A pod in a crash loop may be ready by chance.
    long ready =
        state.ready(workload).stream().filter(pod -> !cluster.unknowns().keepsFailing(pod)).count();
    if (UnfinishedRolloutRule.applies(state, workload)) {
      return Optional.empty();
    }

    Harm.Reason reason = PodShortfalls.reason(state, workload);
    // Programs that fail alike may still do so for different reasons.
    boolean ofProgram = reason.is(HarmCause.PROGRAM);
    String desired = Prose.count(state.desired(workload), "pod");
    String text =
        "%s has %s of %s ready: %s.".formatted(workload.label(), ready, desired, reason.text());
    Severity severity = ready == 0 ? Severity.CRITICAL : Severity.HIGH;
    String subject = cluster.subject(workload);
    Weakness weakness =
        new Weakness(KubeAuditRule.NOT_RUNNING, severity, subject, text, pods(state, workload))
            .curedBy(() -> remedies(cluster, workload))
            .dependingOn(doubts(cluster, workload))
            .causedBy(ofProgram ? Harm.Reason.NONE : reason);
    return Optional.of(
        state.pending(workload).isEmpty()
            ? weakness.advising(
                Weakness.AdviceRole.DIAGNOSIS, "The pods' events and logs show the cause.")
            : weakness.advising("Or provide a node that meets its requirements."));
  }

  /** Returns what may admit or place a workload's missing pods in the real cluster. */
  static List<String> doubts(AuditedKube cluster, KubeWorkload workload) {
    return Stream.concat(
            cluster.state().pending(workload).stream()
                .limit(1)
                .flatMap(pod ->
                    Stream.concat(
                        cluster.placementDoubts(pod, List.of()).stream(),
                        cluster.nodeDoubts().stream())),
            cluster.unknowns().ofRejection(cluster.state(), workload).stream())
        .toList();
  }

  /**
   * Returns the command that shows a workload's pods with their events, or the workload if it has
   * none that fails.
   */
  static Weakness.Visible pods(KubeState state, KubeWorkload workload) {
    Tree object = state.object(workload);
    if (object.has("spec.selector")
        && state.pods(workload).stream().anyMatch(pod -> !state.serves(pod))) {
      return new Weakness.Visible(
          "describe",
          "pods",
          "-n",
          workload.namespace(),
          "-l",
          Selector.ofWorkload(object).toString());
    }
    return object.isEmpty()
        ? new Weakness.Visible("get", "pods", "-n", workload.namespace())
        : new Weakness.Visible(KubectlRemedies.on(workload, "describe"));
  }

  private static List<Remedy> remedies(AuditedKube cluster, KubeWorkload workload) {
    KubeState state = cluster.state();
    Tree object = state.object(workload);
    var remedies = new ArrayList<Remedy>();
    List<Tree> stranded =
        state.pods(workload).stream()
            .filter(pod -> !Pods.node(pod).isEmpty() && !state.isUp(Pods.node(pod)))
            .toList();
    if (!stranded.isEmpty() && object.has("spec.replicas") && state.pending(workload).isEmpty()) {
      remedies.add(KubectlRemedies.forceDelete(state, stranded));
    }
    if (state.pending(workload).isEmpty()
        || PodLevels.isUnfinished(object)
        || state.ready(workload).isEmpty()) {
      KubectlRemedies.undo(state, workload).forEach(remedies::add);
    }
    for (Tree pod : state.pending(workload).stream().limit(1).toList()) {
      KubectlRemedies.uncordon(cluster).forEach(remedies::add);
      if (cluster.eligible(pod).isEmpty()) {
        KubectlRemedies.morePlaces(cluster, object, pod, List.of()).forEach(remedies::add);
      }
      NodeObstacle.scarceResource(PodShortfalls.reason(state, workload).text())
          .flatMap(resource -> KubectlRemedies.requestLess(object, resource, 50))
          .ifPresent(remedies::add);
    }
    int ready = state.ready(workload).size();
    if (ready > 0
        && object.has("spec.replicas")
        && (!state.pending(workload).isEmpty()
            || PodShortfalls.rejection(state, workload).isPresent())) {
      remedies.add(
          KubectlRemedies.scale(cluster, workload, ready).provided("That many must be enough."));
    }
    return remedies;
  }

  /** Returns whether the copy has admitted the pods of a workload that no step has changed. */
  private static boolean wasNotReproduced(AuditedKube cluster, KubeWorkload workload) {
    Tree object = cluster.state().object(workload);
    return PodShortfalls.rejection(cluster.state(), workload).isEmpty()
        && cluster.imported(workload.builtIn().orElseThrow()).stream()
            .anyMatch(old ->
                old.uid().equals(object.uid())
                    && old.number("metadata.generation") == object.number("metadata.generation"));
  }

  private static Weakness rejection(AuditedKube cluster, KubeWorkload workload) {
    List<String> gates =
        Stream.concat(
                cluster.webhooks().stream()
                    .flatMap(one -> one.trees("webhooks").stream())
                    .map(hook -> hook.text("name")),
                cluster.imported(ApiKind.ADMISSION_POLICY).stream().map(Tree::name))
            .distinct()
            .toList();
    return new Weakness(
        KubeAuditRule.NOT_RUNNING,
        Severity.HIGH,
        cluster.subject(workload),
        "At the import, the API server rejected the new pods of %s. The copy admits them, so the cause is something that the copy lacks%s."
            .formatted(workload.label(), gates.isEmpty() ? "" : ", such as " + Prose.list(gates)),
        new Weakness.Visible(
            "get", "events", "-n", workload.namespace(), "--field-selector", "reason=FailedCreate"),
        List::of,
        "The event names the cause.");
  }
}
