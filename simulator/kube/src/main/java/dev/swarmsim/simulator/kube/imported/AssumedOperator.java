package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Percentages;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Stands in for the operators that replace their pods. It creates an imported pod again once that
 * is gone, and deletes one that is stuck on a lost node, also in an operator's stateful set.
 */
public final class AssumedOperator implements Controller {
  private final ClusterFile file;

  /** The imported pods that it creates, by key. */
  private final SortedMap<String, Tree> pods = new TreeMap<>();

  AssumedOperator(ClusterFile file) {
    this.file = file;
    file.capture().all(ApiKind.POD).stream()
        .filter(pod -> owns(pod) && Pods.isActive(pod))
        .forEach(pod -> pods.put(pod.key(), pod));
  }

  private boolean owns(Tree object) {
    Tree owner = StandIns.ownerOf(object);
    return file.standIns().operators().contains(StandIns.kindOf(owner))
        && (ApiKind.of(owner).isEmpty() || file.unsavedOwners().own(object));
  }

  /**
   * Returns the kind of the operator that replaces a pod if its node is lost. A stateful set alone
   * never does.
   */
  public Optional<String> replacing(Tree pod, ObjectCache objects) {
    Tree owned =
        ApiKind.STATEFUL_SET.controls(pod)
            ? objects
                .find(ApiKind.STATEFUL_SET, pod.namespace(), Owners.controller(pod).text("name"))
                .orElse(Tree.EMPTY)
            : pod;
    return Optional.of(owned).filter(this::owns).map(one -> StandIns.kindOf(StandIns.ownerOf(one)));
  }

  /**
   * Returns a budget that needs no count of replicas from such an owner, which the copy cannot ask.
   */
  Tree countable(Tree budget, ObjectCache objects) {
    if (file.standIns().operators().isEmpty()
        || !(budget.has("spec.maxUnavailable") || budget.has("spec.minAvailable"))) {
      return budget;
    }
    List<Tree> selected =
        objects.selected(ApiKind.POD, budget.namespace(), Selector.at(budget, "spec.selector"));
    if (selected.stream().noneMatch(this::owns)
        || Conditions.find(budget, "DisruptionAllowed").text("reason").equals("SyncFailed")) {
      return budget;
    }
    long expected = budget.number("status.expectedPods", selected.size());
    long needed =
        budget.has("spec.minAvailable")
            ? Percentages.of(budget.at("spec.minAvailable"), expected, true)
            : expected - Percentages.of(budget.at("spec.maxUnavailable"), expected, true);
    return budget.without("spec.maxUnavailable").with("spec.minAvailable", Math.max(0, needed));
  }

  @Override
  public String name() {
    return "assumed-operator";
  }

  @Override
  public void changed(CacheChange change, Consumer<String> enqueue) {
    if (change.kind() == ApiKind.POD
        && (change.after().isEmpty() || !Pods.isActive(change.after()))) {
      enqueue.accept(change.object().key());
    } else if (change.kind() == ApiKind.NAMESPACE && change.before().isEmpty()) {
      // A new leader has not seen the deletions before it. In the order of characters, '0' follows
      // '/'.
      pods.subMap(change.after().name() + "/", change.after().name() + "0")
          .keySet()
          .forEach(enqueue);
    }
  }

  @Override
  public void sync(String key, SyncPlan plan) {
    ObjectCache objects = plan.objects();
    Tree pod = objects.find(ApiKind.POD, key).orElse(Tree.EMPTY);
    Tree imported = pods.get(key);
    boolean stranded =
        pod.isDeleting()
            && objects
                .find(ApiKind.NODE, "", Pods.node(pod))
                .filter(node -> !Conditions.holds(node, "Ready"))
                .isPresent();
    if (stranded
        ? replacing(pod, objects).isPresent()
        : imported != null && Pods.isFinished(pod) && !pod.isDeleting()) {
      plan.send(ApiRequest.delete(ApiKind.POD, pod).withBodyField("gracePeriodSeconds", 0));
    } else if (pod.isEmpty()
        && imported != null
        && objects
            .find(ApiKind.NAMESPACE, "", imported.namespace())
            .filter(one -> !one.isDeleting())
            .isPresent()) {
      plan.send(ApiRequest.create(ApiKind.POD, successor(imported)));
    }
  }

  private static Tree successor(Tree old) {
    Tree pod = ApiKind.POD.named(old.namespace(), old.name());
    for (String kept : List.of("metadata.labels", "metadata.annotations", Owners.PATH, "spec")) {
      pod = pod.with(kept, old.at(kept));
    }
    for (String added :
        List.of("nodeName", "priority", "preemptionPolicy", "overhead", "ephemeralContainers")) {
      pod = pod.without("spec." + added);
    }
    return pod;
  }
}
