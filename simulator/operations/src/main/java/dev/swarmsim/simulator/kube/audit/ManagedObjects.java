package dev.swarmsim.simulator.kube.audit;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.audit.Weakness;
import java.util.Optional;

/**
 * Recognizes the objects that an operator manages. It would undo a fix, or may keep them as they
 * are to protect data.
 */
final class ManagedObjects {
  private ManagedObjects() {}

  /** Returns a weakness without the fixes that change such an object. */
  static Weakness withoutTheirFixes(AuditedKube cluster, Weakness weakness) {
    return weakness.curedBy(
        () ->
            weakness.remedies().get().stream()
                .filter(
                    remedy ->
                        remedy.commands().stream()
                            .allMatch(words -> manager(cluster, cluster.target(words)).isEmpty()))
                .toList(),
        manager(cluster, cluster.objectOf(weakness))
            .map(
                name ->
                    Weakness.MANAGED
                        + name
                        + ", so make the change there, or waive this."
                        + (weakness.advice().startsWith("The pod") ? " " + weakness.advice() : ""))
            .orElse(weakness.advice()));
  }

  static Optional<String> manager(AuditedKube cluster, Tree object) {
    if (!cluster.hasOwnNodes() || object.text("kind").equals(ApiKind.NODE.kind())) {
      return Optional.empty();
    }
    Tree labels = object.labels();
    return owner(object)
        .or(
            () ->
                labels.keys().stream()
                    .filter(key -> key.endsWith("managed-by") && !object.has("spec.containers"))
                    .map(labels::value)
                    .filter(name -> name.matches("(?i).*(operator|manager|controller).*"))
                    .findFirst())
        .or(
            () ->
                Optional.of("the add-on manager")
                    .filter(
                        any -> labels.value("addonmanager.kubernetes.io/mode").equals("Reconcile")))
        .or(
            () ->
                Optional.of("an operator")
                    .filter(
                        any ->
                            object.namespace().startsWith("openshift-")
                                || object.annotations().keys().stream()
                                    .anyMatch(
                                        key -> key.matches("(.*\\.)?(operator|release)\\..*/.*"))))
        .or(() -> ofBudget(cluster, object));
  }

  private static Optional<String> owner(Tree object) {
    return object.trees(Owners.PATH).stream()
        .filter(owner -> ApiKind.of(owner).isEmpty())
        .findFirst()
        .map(owner -> "the " + owner.text("kind") + " " + owner.text("name"));
  }

  /** An operator's budget may have no owner. One that kubectl or helm has applied is the user's. */
  private static Optional<String> ofBudget(AuditedKube cluster, Tree budget) {
    if (!budget.text("kind").equals(ApiKind.BUDGET.kind())
        || budget.annotations().keys().stream()
            .anyMatch(key -> key.matches("(kubectl\\.kubernetes\\.io|meta\\.helm\\.sh)/.*"))) {
      return Optional.empty();
    }
    return cluster
        .state()
        .objects()
        .selected(ApiKind.POD, budget.namespace(), Selector.at(budget, "spec.selector"))
        .stream()
        .flatMap(pod -> owner(pod).stream())
        .findFirst()
        .map(name -> "the operator of " + name + ", it seems");
  }
}
