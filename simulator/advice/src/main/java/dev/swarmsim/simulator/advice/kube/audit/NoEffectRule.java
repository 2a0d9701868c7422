package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.kube.harm.KubeRoutes;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds disruption budgets that protect nothing, and autoscalers that cannot scale. */
final class NoEffectRule {
  private NoEffectRule() {}

  static Stream<Weakness> find(AuditedKube cluster) {
    ObjectCache objects = cluster.state().objects();
    return Stream.concat(
        objects.all(ApiKind.BUDGET).stream().flatMap(one -> budget(cluster, one).stream()),
        objects.all(ApiKind.AUTOSCALER).stream().flatMap(one -> autoscaler(cluster, one).stream()));
  }

  static KubeWorkload target(Tree scaler) {
    return new KubeWorkload(
        scaler.text("spec.scaleTargetRef.kind"),
        scaler.namespace(),
        scaler.text("spec.scaleTargetRef.name"));
  }

  /** An operator may keep a budget for pods that it creates only at times. */
  private static Optional<Weakness> budget(AuditedKube cluster, Tree budget) {
    KubeState state = cluster.state();
    Selector selector = Selector.at(budget, "spec.selector");
    return Optional.of(budget)
        .filter(_ ->
            Owners.controller(budget).isEmpty()
                && state.objects().selected(ApiKind.POD, budget.namespace(), selector).isEmpty()
                && cluster.knowsTargetOf(budget)
                && !KubeRoutes.hasTemplate(state, budget.namespace(), selector))
        .map(_ ->
            weakness(
                budget,
                "budget",
                "selects no pod, and so protects none",
                "Correct the selector, or delete the budget."));
  }

  private static Optional<Weakness> autoscaler(AuditedKube cluster, Tree scaler) {
    KubeWorkload target = target(scaler);
    if (ApiKind.of(scaler.tree("spec.scaleTargetRef")).isEmpty()) {
      return Optional.empty();
    } else if (cluster.state().object(target).isEmpty()) {
      return Optional.of(
              weakness(
                  scaler,
                  "autoscaler",
                  "is for the %s %s, which does not exist".formatted(target.kind(), target.name()),
                  "Correct the scaleTargetRef, or delete the autoscaler."))
          .filter(_ -> cluster.knowsTargetOf(scaler));
    }
    return cluster.state().ready(target).stream()
        .limit(1)
        .flatMap(pod ->
            scaler.trees("spec.metrics").stream().flatMap(metric -> withoutRequest(metric, pod)))
        .findFirst()
        .map(cause -> weakness(scaler, "autoscaler", cause, "Give the container a request."));
  }

  /** A utilization is a share of the requests, which each container that counts must have. */
  private static Stream<String> withoutRequest(Tree metric, Tree pod) {
    Tree source = metric.tree(metric.has("containerResource") ? "containerResource" : "resource");
    String request = "resources.requests." + source.text("name");
    return Pods.lastingContainers(pod)
        .filter(one ->
            source.has("target.averageUtilization")
                && source.text("container", one.text("name")).equals(one.text("name"))
                && !one.has(request)
                && (source.has("container") || !pod.has("spec." + request)))
        .map(one ->
            "cannot compute the utilization of %s, since the container %s requests none"
                .formatted(source.text("name"), one.text("name")));
  }

  private static Weakness weakness(Tree object, String noun, String clause, String advice) {
    return new Weakness(
        KubeAuditRule.NO_EFFECT,
        Severity.LOW,
        object.key() + "." + noun,
        "The %s %s %s.".formatted(noun, object.key(), clause),
        new Weakness.Visible(KubectlRemedies.on(object, "describe")),
        List::of,
        advice);
  }
}
