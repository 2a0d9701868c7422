package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.custom.CustomType;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.QuotaScopes;
import dev.swarmsim.kubernetes.rules.ResourceUse;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Counts what a namespace uses of each quota. Admission adds to that count, and only this
 * controller lowers it.
 *
 * <p>A deleted pod that outlasts its grace period twice, as on a lost node, counts like a finished
 * one. Otherwise it could keep its replacement out.
 *
 * <p>A name that nothing counts, such as {@code limits.example.com/gpu}, is left out of the used
 * amounts, and limits nothing.
 *
 * <p>Kubernetes also recounts every five minutes. Here a count follows only a change or the
 * deadline of a deleted pod, so a {@code status.used} that a user has written stays until then.
 */
final class QuotaController implements Controller {
  /** The names that are counted, besides those that begin with {@code count/}. */
  private static final Pattern COUNTED =
      Pattern.compile(
          "pods|configmaps|secrets|replicationcontrollers|resourcequotas"
              + "|services(\\.nodeports|\\.loadbalancers)?"
              + "|(requests\\.|limits\\.)?(cpu|memory|ephemeral-storage)"
              + "|(requests\\.)?hugepages-.*|requests\\.(?!.*kubernetes\\.io/).*/.*"
              + "|(.*\\.storageclass\\.storage\\.k8s\\.io/)?(persistentvolumeclaims|requests\\.storage)"
              + "|.*\\.deviceclass\\.resource\\.k8s\\.io/devices");

  @Override
  public String name() {
    return "resourcequota-controller";
  }

  @Override
  public void changed(CacheChange change, Consumer<String> enqueue) {
    if (change.kind() == ApiKind.DEFINITION) {
      change.objects().all(ApiKind.QUOTA).forEach(quota -> enqueue.accept(quota.key()));
    } else if (!change.objects().unsorted(ApiKind.QUOTA).isEmpty()
        && !change.object().namespace().isEmpty()
        && change.affects(
            "status.phase",
            "spec.hard",
            "spec.type",
            "spec.ports",
            "spec.resources",
            "spec.storageClassName",
            "spec.activeDeadlineSeconds",
            "metadata.deletionTimestamp")) {
      change
          .objects()
          .in(ApiKind.QUOTA, change.object().namespace())
          .forEach(quota -> enqueue.accept(quota.key()));
    }
  }

  @Override
  public void sync(String key, SyncPlan plan) {
    plan.objects().find(ApiKind.QUOTA, key).ifPresent(quota -> sync(quota, plan));
  }

  private static void sync(Tree quota, SyncPlan plan) {
    var used = new TreeMap<String, Quantity>();
    for (ApiKind kind : ControllerTable.KINDS) {
      for (Tree object : plan.objects().in(kind, quota.namespace())) {
        plan.examined(1);
        if (QuotaScopes.include(quota, kind, object)) {
          use(kind, object, plan)
              .forEach((name, amount) -> used.merge(name, amount, Quantity::plus));
        }
      }
    }
    Tree hard = quota.tree("spec.hard");
    Tree amounts =
        hard.mapValues((name, _) ->
            isCounted(name, plan.objects())
                ? used.getOrDefault(name, Quantity.ZERO).toString()
                : null);
    plan.setStatus(
        ApiKind.QUOTA, quota, quota.put("status", Tree.of("hard", hard, "used", amounts)));
  }

  private static boolean isCounted(String name, ObjectCache objects) {
    return COUNTED.matcher(name).matches()
        || Stream.concat(
                ControllerTable.KINDS.stream()
                    .filter(kind -> kind != ApiKind.CUSTOM)
                    .map(ApiKind::resource),
                CustomType.served(objects).stream().map(CustomType::resource))
            .anyMatch(
                one -> one.namespaced() && name.equals("count/" + one.qualified(one.plural())));
  }

  private static Map<String, Quantity> use(ApiKind kind, Tree object, SyncPlan plan) {
    if (kind == ApiKind.CUSTOM) {
      Tree definition = CustomType.definitionOf(object, plan.objects()).orElse(Tree.EMPTY);
      return Map.of("count/" + definition.name(), Quantity.of(1));
    }
    return ResourceUse.of(kind, kind == ApiKind.POD ? finishedIfStuck(object, plan) : object);
  }

  private static Tree finishedIfStuck(Tree pod, SyncPlan plan) {
    if (!pod.isDeleting()) {
      return pod;
    }
    long stuckNanos =
        Times.parse(pod.text("metadata.deletionTimestamp"))
            + Times.seconds(pod.number("metadata.deletionGracePeriodSeconds"));
    plan.againAt(stuckNanos);
    return plan.nowNanos() < stuckNanos ? pod : pod.with("status.phase", "Failed");
  }
}
