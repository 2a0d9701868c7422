package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.access.Authorizer;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Consumer;

/** Gives a cluster role with an {@code aggregationRule} the rules of the roles that it selects. */
final class RoleAggregation implements Controller {
  @Override
  public String name() {
    return "clusterrole-aggregation-controller";
  }

  @Override
  public void changed(CacheChange change, Consumer<String> enqueue) {
    if (change.kind() == ApiKind.CLUSTER_ROLE) {
      change.objects().all(ApiKind.CLUSTER_ROLE).stream()
          .filter(role -> role.has("aggregationRule"))
          .map(Tree::key)
          .forEach(enqueue);
    }
  }

  @Override
  public void sync(String key, SyncPlan plan) {
    plan.objects()
        .find(ApiKind.CLUSTER_ROLE, key)
        .filter(role -> role.has("aggregationRule"))
        .ifPresent(role -> {
          List<Tree> rules = Authorizer.aggregated(role, plan.objects().all(ApiKind.CLUSTER_ROLE));
          // As sets, or two roles that select each other could reorder their rules for ever.
          if (!new LinkedHashSet<>(rules).equals(new LinkedHashSet<>(role.trees("rules")))) {
            plan.send(ApiRequest.update(ApiKind.CLUSTER_ROLE, role.put("rules", rules)));
          }
        });
  }
}
