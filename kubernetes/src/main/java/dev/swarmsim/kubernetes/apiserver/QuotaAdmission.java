package dev.swarmsim.kubernetes.apiserver;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.custom.CustomType;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.QuotaScopes;
import dev.swarmsim.kubernetes.rules.ResourceUse;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Rejects an object that exceeds a quota, and charges the quotas in the same transaction. */
final class QuotaAdmission {
  private QuotaAdmission() {}

  /**
   * Charges what an object uses more than before.
   *
   * @param old empty for a new object
   */
  static void charge(Transactions writes, ApiKind kind, Tree old, Tree object) {
    Collection<Tree> quotas = writes.objects().in(ApiKind.QUOTA, object.namespace());
    if (kind == ApiKind.QUOTA || quotas.isEmpty()) {
      return;
    }
    Map<String, Quantity> more = ResourceUse.of(kind, object);
    if (!old.isEmpty()) {
      ResourceUse.of(kind, old)
          .forEach((name, amount) -> more.computeIfPresent(name, (_, now) -> now.minus(amount)));
    }
    if (kind == ApiKind.CUSTOM && old.isEmpty()) {
      CustomType.definitionOf(object, writes.objects())
          .ifPresent(definition -> more.put("count/" + definition.name(), Quantity.of(1)));
    }
    more.values().removeIf(amount -> amount.amount().signum() <= 0);
    for (Tree quota : quotas) {
      if (!QuotaScopes.include(quota, kind, object)) {
        continue;
      }
      if (kind == ApiKind.POD && old.isEmpty()) {
        requireAmounts(quota, object);
      }
      Tree hard = quota.tree("status.hard");
      Tree used = quota.tree("status.used");
      Tree total =
          used.mapValues((name, amount) ->
              more.containsKey(name)
                  ? Quantity.parse(amount.toString()).plus(more.get(name)).toString()
                  : amount);
      List<String> exceeded =
          hard.keys().stream()
              .filter(name ->
                  more.containsKey(name)
                      && Quantity.parse(total.value(name))
                              .compareTo(Quantity.parse(hard.value(name)))
                          > 0)
              .toList();
      if (!exceeded.isEmpty()) {
        throw ApiError.forbidden(
            kind,
            object.name(),
            "exceeded quota: %s, requested: %s, used: %s, limited: %s"
                .formatted(
                    quota.name(),
                    list(exceeded, more::get),
                    list(exceeded, used::get),
                    list(exceeded, hard::get)));
      }
      if (!total.equals(used)) {
        writes.write(ApiKind.QUOTA, quota, quota.with("status.used", total));
      }
    }
  }

  /** A pod must state the CPU and memory that a quota limits. */
  private static void requireAmounts(Tree quota, Tree pod) {
    var missing = new StringJoiner("; ");
    for (String name : quota.tree("status.hard").keys()) {
      if (name.matches("(requests\\.|limits\\.)?(cpu|memory)")) {
        String path = "resources." + (name.contains(".") ? name : "requests." + name);
        String containers =
            Pods.allContainers(pod).stream()
                .filter(one -> !one.has(path))
                .map(one -> one.text("name"))
                .sorted()
                .collect(Collectors.joining(","));
        if (!containers.isEmpty()) {
          missing.add(name + " for: " + containers);
        }
      }
    }
    if (missing.length() > 0) {
      throw ApiError.forbidden(
          ApiKind.POD,
          pod.name(),
          "failed quota: %s: must specify %s".formatted(quota.name(), missing));
    }
  }

  private static String list(List<String> names, Function<String, Object> amounts) {
    return names.stream()
        .map(name -> name + "=" + amounts.apply(name))
        .collect(Collectors.joining(","));
  }
}
