package dev.swarmsim.simulator.kube.check;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Percentages;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Checks each decision of the controllers of deployments and replica sets.
 *
 * <p>It is judged by the cache on which it was made. A controller that acts on a stale cache, or
 * whose write times out and is committed later, can exceed the bounds in a real cluster too. While
 * nothing fails, the cache has all of the controller's writes, and the bounds hold for the cluster.
 */
record ReplicasWithinBounds(CheckContext context) implements PlaneListener {

  private static final String SIZE = "spec.replicas";
  private static final String AVAILABLE = "status.availableReplicas";

  @Override
  public void planned(String controller, String key, SyncPlan plan) {
    if (controller.equals("deployment-controller")) {
      plan.objects()
          .find(ApiKind.DEPLOYMENT, key)
          .ifPresent(deployment -> rollout(deployment, plan));
    } else if (controller.equals("replicaset-controller")) {
      plan.objects().find(ApiKind.REPLICA_SET, key).ifPresent(set -> pods(set, plan));
    }
  }

  private static Stream<ApiRequest> requests(
      SyncPlan plan, ApiKind kind, ApiRequest.Verb... verbs) {
    return plan.steps().stream()
        .map(SyncPlan.Step::request)
        .filter(request ->
            request.kind() == kind
                && request.subresource().isEmpty()
                && List.of(verbs).contains(request.verb()));
  }

  private void pods(Tree set, SyncPlan plan) {
    long added =
        requests(plan, ApiKind.POD, ApiRequest.Verb.CREATE).count()
            - requests(plan, ApiKind.POD, ApiRequest.Verb.DELETE).count();
    if (added != 0) {
      long active =
          plan.objects().ownedBy(ApiKind.POD, set.uid()).stream().filter(Pods::isActive).count();
      if (Long.signum(active + added - set.number(SIZE)) == Long.signum(added)) {
        context.fail(
            "a replica set %s too many pods".formatted(added > 0 ? "creates" : "deletes"),
            "%s goes from %d to %d pods, and should have %d"
                .formatted(set.key(), active, active + added, set.number(SIZE)));
      }
    }
  }

  private void rollout(Tree deployment, SyncPlan plan) {
    var before = new TreeMap<String, Tree>();
    plan.objects()
        .ownedBy(ApiKind.REPLICA_SET, deployment.uid())
        .forEach(set -> before.put(set.key(), set));
    var after = new TreeMap<>(before);
    requests(plan, ApiKind.REPLICA_SET, ApiRequest.Verb.CREATE, ApiRequest.Verb.UPDATE)
        .forEach(request -> after.put(request.tree().key(), request.tree()));
    long replicas = deployment.number(SIZE);
    boolean rolls = deployment.text("spec.strategy.type").equals("RollingUpdate");
    long surge =
        rolls
            ? Percentages.of(deployment.at("spec.strategy.rollingUpdate.maxSurge"), replicas, true)
            : 0;
    long size = sum(after, set -> set.number(SIZE));
    if (size > sum(before, set -> set.number(SIZE)) && size > replicas + surge) {
      context.fail(
          "a rollout exceeds its surge",
          "%s grows to %d pods; %d replicas and a surge of %d allow %d"
              .formatted(deployment.key(), size, replicas, surge, replicas + surge));
    }
    // A change of the replicas is shared out among the sets, whatever is available in them.
    boolean scales =
        deployment.flag("spec.paused")
            || before.values().stream()
                .anyMatch(set ->
                    set.number(SIZE) > 0
                        && !set.annotations()
                            .value("deployment.kubernetes.io/desired-replicas")
                            .equals(Long.toString(replicas)));
    long unavailable =
        Percentages.of(
            deployment.at("spec.strategy.rollingUpdate.maxUnavailable"), replicas, false);
    long needed = replicas - (unavailable == 0 && surge == 0 ? 1 : unavailable);
    ToLongFunction<Tree> staying = set -> Math.min(set.number(SIZE), set.number(AVAILABLE));
    // The controller believes the status of a set that has just shrunk, as the real one does. So
    // only the pods that this step takes away are subtracted from what the statuses report.
    long taken = sum(before, staying) - sum(after, staying);
    long kept = sum(before, set -> set.number(AVAILABLE)) - taken;
    if (rolls && !scales && taken > 0 && kept < needed) {
      context.fail(
          "a rollout makes too many replicas unavailable",
          "%s keeps %d available pods, and needs %d".formatted(deployment.key(), kept, needed));
    }
  }

  private static long sum(Map<String, Tree> sets, ToLongFunction<Tree> number) {
    return sets.values().stream().mapToLong(number).sum();
  }
}
