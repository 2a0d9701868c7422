package dev.swarmsim.simulator.advice.kube.survive;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.LimitRanges;
import dev.swarmsim.kubernetes.rules.QuotaScopes;
import dev.swarmsim.kubernetes.rules.ResourceUse;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * Computes whether quotas admit the replacements of lost pods. A lost pod stays Terminating, and
 * its quota counts it until its grace period has passed twice; {@code count/pods} counts it for
 * ever.
 */
final class QuotaRoom {
  private static final String OBJECTS = "count/pods";

  /**
   * What happens to one replacement.
   *
   * @param rejection why it is never created
   * @param delayNanos how long it waits at least for the room of the lost pod
   */
  record Admission(Optional<Harm.Reason> rejection, long delayNanos) {}

  private final ObjectCache objects;

  /** By the key of a quota, what it counts with the replacements so far; never iterated. */
  private final Map<String, Map<String, Quantity>> early = new HashMap<>();

  /** The same, once it no longer counts the lost pods. */
  private final Map<String, Map<String, Quantity>> late = new HashMap<>();

  /** Starts from the amounts that the quotas count, before these pods are evicted. */
  QuotaRoom(ObjectCache objects, List<Tree> evicted) {
    this.objects = objects;
    for (Tree pod : evicted) {
      Map<String, Quantity> use = ResourceUse.of(ApiKind.POD, pod);
      use.remove(OBJECTS);
      quotas(pod).forEach(quota -> add(used(late, quota), use, Quantity::minus));
    }
  }

  /** Charges the quotas for a new pod like this one, unless they reject it. */
  Admission admit(Tree lost) {
    List<Tree> quotas = quotas(lost);
    if (quotas.isEmpty()) {
      return new Admission(Optional.empty(), 0);
    }
    Tree pod = LimitRanges.withDefaults(lost, objects);
    Map<String, Quantity> use = ResourceUse.of(ApiKind.POD, pod);
    boolean waits = false;
    for (Tree quota : quotas) {
      List<String> unstated = unstated(quota, pod);
      List<String> exceeded = exceeded(quota, used(late, quota), use);
      if (!unstated.isEmpty() || !exceeded.isEmpty()) {
        String text =
            unstated.isEmpty()
                ? "its pods are rejected: the quota %s has no room for %s"
                    .formatted(quota.name(), Prose.list(exceeded))
                : "its pods are rejected: the quota %s needs %s of each container"
                    .formatted(quota.name(), Prose.list(unstated));
        return new Admission(Optional.of(Harm.Reason.of(HarmCause.QUOTA, text)), 0);
      }
      waits |= !exceeded(quota, used(early, quota), use).isEmpty();
    }
    for (Tree quota : quotas) {
      add(used(early, quota), use, Quantity::plus);
      add(used(late, quota), use, Quantity::plus);
    }
    return new Admission(
        Optional.empty(),
        waits ? 2 * Times.seconds(lost.number("spec.terminationGracePeriodSeconds")) : 0);
  }

  private List<Tree> quotas(Tree pod) {
    return objects.in(ApiKind.QUOTA, pod.namespace()).stream()
        .filter(quota -> QuotaScopes.include(quota, ApiKind.POD, pod))
        .toList();
  }

  private static Map<String, Quantity> used(Map<String, Map<String, Quantity>> all, Tree quota) {
    return all.computeIfAbsent(
        quota.key(),
        _ -> {
          var amounts = new TreeMap<String, Quantity>();
          quota
              .tree("status.used")
              .forEach((name, amount) -> amounts.put(name, Quantity.parse(amount.toString())));
          return amounts;
        });
  }

  private static void add(
      Map<String, Quantity> used, Map<String, Quantity> use, BinaryOperator<Quantity> operation) {
    used.replaceAll(
        (name, amount) -> operation.apply(amount, use.getOrDefault(name, Quantity.ZERO)));
  }

  private static List<String> exceeded(
      Tree quota, Map<String, Quantity> used, Map<String, Quantity> use) {
    Tree hard = quota.tree("status.hard");
    return hard.keys().stream()
        .filter(name ->
            used.containsKey(name) && use.getOrDefault(name, Quantity.ZERO).amount().signum() > 0)
        .filter(name ->
            used.get(name).plus(use.get(name)).compareTo(Quantity.parse(hard.value(name))) > 0)
        .toList();
  }

  /** A pod that is older than its quota may lack the amounts that a new one must state. */
  private static List<String> unstated(Tree quota, Tree pod) {
    return quota.tree("status.hard").keys().stream()
        .filter(name -> name.matches("(requests\\.|limits\\.)?(cpu|memory)"))
        .filter(name ->
            Pods.allContainers(pod).stream()
                .anyMatch(one ->
                    !one.has("resources." + (name.contains(".") ? name : "requests." + name))))
        .toList();
  }
}
