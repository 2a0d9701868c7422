package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Keeps the number of pods of a replica set, or of a replication controller. */
final class ReplicaSetController implements Controller {
  /**
   * The error of the last creation, by uid. While there is one, only one pod is tried at a time.
   */
  private final Map<String, String> failures = new TreeMap<>();

  private final ApiKind kind;

  ReplicaSetController(ApiKind kind) {
    this.kind = kind;
  }

  @Override
  public String name() {
    return kind == ApiKind.REPLICA_SET ? "replicaset-controller" : "replication-controller";
  }

  @Override
  public void changed(CacheChange change, Consumer<String> enqueue) {
    change.enqueueOwners(kind, ApiKind.POD, enqueue);
    if (change.kind() == kind && change.after().isEmpty()) {
      failures.remove(change.before().uid());
    }
  }

  @Override
  public void sync(String key, SyncPlan plan) {
    plan.objects()
        .find(kind, key)
        .ifPresent(
            set ->
                Dependents.claim(set, ApiKind.POD, plan)
                    .ifPresent(
                        pods -> sync(set, pods.stream().filter(Pods::isActive).toList(), plan)));
  }

  private void sync(Tree set, List<Tree> pods, SyncPlan plan) {
    int missing = set.isDeleting() ? 0 : set.count("spec.replicas") - pods.size();
    if (missing > 0) {
      Tree pod = Dependents.pod(set, set.tree("spec.template"));
      for (int i =
              Math.min(
                  missing, failures.containsKey(set.uid()) ? 1 : Dependents.burst(pods.size()));
          i > 0;
          i--) {
        plan.send(ApiRequest.create(ApiKind.POD, pod))
            .then(
                result -> {
                  failures.compute(
                      set.uid(),
                      (uid, old) ->
                          result.succeeded()
                              ? null
                              : Objects.requireNonNullElse(old, result.message()));
                  return Dependents.created(set, result);
                });
      }
    } else {
      failures.remove(set.uid());
      if (missing < 0) {
        Dependents.deletionOrder(pods).stream()
            .limit(Math.min(-missing, Dependents.burst(pods.size())))
            .forEach(pod -> Dependents.delete(set, pod, plan));
      }
    }
    Selector template = Selector.ofLabels(set.tree("spec.template").labels());
    Tree updated =
        set.put(
            "status",
            Tree.of(
                "conditions",
                set.at("status.conditions"),
                "observedGeneration",
                set.at("metadata.generation"),
                "replicas",
                pods.size(),
                "fullyLabeledReplicas",
                Dependents.count(pods, pod -> template.matches(pod.labels())),
                "readyReplicas",
                Dependents.count(pods, Pods::isReady),
                "availableReplicas",
                Dependents.count(pods, pod -> Dependents.isAvailable(set, pod, plan))));
    String failure = failures.get(set.uid());
    plan.setStatus(
        kind,
        set,
        failure == null
            ? Conditions.remove(updated, "ReplicaFailure")
            : Conditions.set(
                updated,
                Conditions.of("ReplicaFailure", true, "FailedCreate", failure),
                plan.nowNanos()));
  }
}
