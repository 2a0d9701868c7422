package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.audit.Weakness;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Recognizes the objects that an operator manages. It would undo a fix, or may keep them as they
 * are to protect data.
 */
final class ManagedObjects {
  private ManagedObjects() {}

  /** Returns a weakness without the fixes that change such an object. */
  static Weakness withoutTheirFixes(AuditedKube cluster, Weakness weakness) {
    Predicate<List<String>> isFree = words -> manager(cluster, cluster.target(words)).isEmpty();
    Predicate<Remedy> lasts = remedy -> remedy.commands().stream().allMatch(isFree);
    Weakness reduced =
        weakness.curedBy(() -> weakness.remedies().get().stream().filter(lasts).toList());
    Optional<String> manager = manager(cluster, cluster.objectOf(weakness));
    if (manager.isEmpty()) {
      return reduced;
    }
    String advice =
        "The object is managed by " + manager.get() + ", so make the change there, or waive this.";
    if (weakness.adviceRole() == Weakness.AdviceRole.DIAGNOSIS) {
      advice += " " + weakness.advice();
    }
    return reduced.advising(Weakness.AdviceRole.REFERRAL, advice);
  }

  static Optional<String> manager(AuditedKube cluster, Tree object) {
    if (!cluster.hasOwnNodes() || object.text("kind").equals(ApiKind.NODE.kind())) {
      return Optional.empty();
    }
    Tree labels = object.labels();
    if (owner(object).isPresent()) {
      return owner(object);
    }
    for (String key : labels.keys()) {
      if (key.endsWith("managed-by")
          && !object.has("spec.containers")
          && labels.value(key).matches("(?i).*(operator|manager|controller).*")) {
        return Optional.of(labels.value(key));
      }
    }
    if (labels.value("addonmanager.kubernetes.io/mode").equals("Reconcile")) {
      return Optional.of("the add-on manager");
    }
    boolean marked =
        object.namespace().startsWith("openshift-")
            || object.annotations().keys().stream()
                .anyMatch(key -> key.matches("(.*\\.)?(operator|release)\\..*/.*"));
    return marked ? Optional.of("an operator") : ofBudget(cluster, object);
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
