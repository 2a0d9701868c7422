package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/** Keeps the number of pods of a replica set, or of a replication controller. */
final class ReplicaSetController implements Controller {
  static final String FAILURE = "ReplicaFailure";

  private final ApiKind kind;
  private final Ownership ownership;
  private final Memories<SlowStart> batches;

  ReplicaSetController(ApiKind kind) {
    this.kind = kind;
    this.ownership = new Ownership(kind, ApiKind.POD);
    this.batches = new Memories<>(kind, SlowStart::new);
  }

  @Override
  public String name() {
    return kind == ApiKind.REPLICA_SET ? "replicaset-controller" : "replication-controller";
  }

  @Override
  public void changed(CacheChange change, Consumer<String> enqueue) {
    change.enqueueOwners(kind, ApiKind.POD, enqueue);
  }

  @Override
  public void sync(String key, SyncPlan plan) {
    plan.objects()
        .find(kind, key)
        .ifPresent(set ->
            ownership
                .claim(set, Pods::isActive, _ -> true, plan)
                .ifPresent(pods -> sync(set, pods, plan)));
  }

  private void sync(Tree set, List<Tree> pods, SyncPlan plan) {
    int missing = set.isDeleting() ? 0 : set.count("spec.replicas") - pods.size();
    // Kubernetes stays at 500, but each sync reads all pods, so a fixed number would cost the
    // square of a workload's size.
    int burst = Math.max(Dependents.BURST, pods.size() / 2);
    SlowStart batch = batches.of(set, plan);
    String error = batch.takeError();
    if (missing > 0) {
      Tree pod = Dependents.pod(set, set.tree("spec.template"));
      if (!batch.create(set, Collections.nCopies(missing, pod), burst, plan) && error.isEmpty()) {
        // Kubernetes writes the status after its last batch too.
        return;
      }
    } else if (missing < 0) {
      DeletionOrder.ofReplicaSet(
              pods, Math.min(-missing, burst), related(set, plan.objects()), plan.nowNanos())
          .forEach(pod -> Dependents.delete(set, pod, plan, batch::failed));
    }
    Tree updated = set.put("status", status(set, pods, plan));
    if (missing == 0) {
      updated = Conditions.remove(updated, FAILURE);
    } else if (!error.isEmpty() && !Conditions.holds(set, FAILURE)) {
      String reason = missing > 0 ? "FailedCreate" : "FailedDelete";
      updated =
          Conditions.set(updated, Conditions.of(FAILURE, true, reason, error), plan.nowNanos());
    }
    plan.setStatus(kind, set, updated);
  }

  /** Returns the active pods of all sets with the same controller; none for a set without one. */
  private List<Tree> related(Tree set, ObjectCache objects) {
    return objects.ownedBy(kind, Owners.controller(set).text("uid")).stream()
        .flatMap(sibling -> objects.ownedBy(ApiKind.POD, sibling.uid()).stream())
        .filter(Pods::isActive)
        .toList();
  }

  private static Tree status(Tree set, List<Tree> pods, SyncPlan plan) {
    Selector template = Selector.ofLabels(set.tree("spec.template").labels());
    return set.tree("status")
        .put("observedGeneration", set.at("metadata.generation"))
        .put("replicas", pods.size())
        .put("fullyLabeledReplicas", Dependents.count(pods, pod -> template.matches(pod.labels())))
        .put("readyReplicas", Dependents.count(pods, Pods::isReady))
        .put(
            "availableReplicas",
            Dependents.count(pods, pod -> Dependents.isAvailable(set, pod, plan)));
  }
}
