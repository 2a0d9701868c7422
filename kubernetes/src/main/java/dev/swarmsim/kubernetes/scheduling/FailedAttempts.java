package dev.swarmsim.kubernetes.scheduling;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.control.Notice;
import dev.swarmsim.kubernetes.control.PodRemoval;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Tries preemption for a pod that fits on no node, and reports why it waits. */
record FailedAttempts(ClusterLoad cluster, SchedulingQueue queue) {
  static final String NOMINATED = "status.nominatedNodeName";

  /**
   * Handles one attempt, and returns the node for which the pod is now nominated.
   *
   * @param former the node for which it was nominated
   * @param obstacle the reason, if it concerns all nodes
   * @param refusals the reasons of the nodes that were examined
   */
  Optional<NodeLoad> handle(
      PodDemand demand,
      Optional<NodeLoad> former,
      Optional<String> obstacle,
      Map<NodeLoad, Refusal> refusals,
      SyncPlan plan) {
    List<NodeLoad> hopeful =
        refusals.keySet().stream().filter(node -> refusals.get(node).resolvable()).toList();
    Optional<NodeLoad> nominated = Optional.empty();
    String outlook;
    if (demand.pod().text("spec.preemptionPolicy").equals("Never")) {
      outlook = "not eligible due to preemptionPolicy=Never.";
    } else if (former
        .filter(node -> hopeful.contains(node) && Preemption.isUnderWay(node, demand.priority()))
        .isPresent()) {
      nominated = former;
      outlook = "not eligible due to a terminating pod on the nominated node.";
    } else {
      var reasons = new ArrayList<String>();
      Optional<Preemption> chosen = Preemption.best(hopeful, demand, cluster, plan, reasons::add);
      chosen.ifPresent(preemption -> preempt(preemption, demand, plan));
      nominated = chosen.map(Preemption::node);
      outlook =
          chosen.isPresent()
              ? ""
              : summary(reasons, hopeful.size(), "Preemption is not helpful for scheduling");
    }
    nominated.ifPresent(node -> cluster.nominate(demand, node));
    report(demand.pod(), nominated, message(obstacle, refusals, outlook), plan);
    return nominated;
  }

  private String message(
      Optional<String> obstacle, Map<NodeLoad, Refusal> refusals, String outlook) {
    if (cluster.nodes().isEmpty()) {
      return "no nodes available to schedule pods";
    } else if (obstacle.isPresent()) {
      return unavailable(obstacle.get()) + " not found";
    }
    return summary(
            refusals.values().stream().flatMap(one -> one.reasons().stream()).toList(),
            refusals.size(),
            "node(s) didn't satisfy plugin(s) [NodeAffinity]")
        + (outlook.isEmpty() ? "" : " no new claims to deallocate, preemption: " + outlook);
  }

  /** Counts the reasons of the examined nodes, and one more reason for all others. */
  private String summary(List<String> reasons, int examined, String others) {
    var counts = new TreeMap<String, Integer>();
    reasons.forEach(reason -> counts.merge(reason, 1, Integer::sum));
    if (examined < cluster.nodes().size()) {
      counts.put(others, cluster.nodes().size() - examined);
    }
    return unavailable(
        counts.entrySet().stream()
            .map(count -> count.getValue() + " " + count.getKey())
            .sorted()
            .collect(Collectors.joining(", ")));
  }

  private String unavailable(String reasons) {
    return "0/" + cluster.nodes().size() + " nodes are available: " + reasons + ".";
  }

  private void report(Tree pod, Optional<NodeLoad> nominated, String message, SyncPlan plan) {
    plan.report(Notice.warning(pod, "FailedScheduling", message));
    Tree failed =
        Pods.withCondition(
                pod,
                Conditions.of("PodScheduled", false, "Unschedulable", message),
                plan.nowNanos())
            .with(NOMINATED, nominated.map(node -> node.name).orElse(null));
    if (!failed.equals(pod)) {
      plan.send(ApiRequest.updateStatus(ApiKind.POD, failed))
          .next(result -> retryUnless(result, pod));
    }
  }

  /** Deletes the victims. Lower pods that are nominated for the node must search again. */
  private void preempt(Preemption preemption, PodDemand demand, SyncPlan plan) {
    NodeLoad node = preemption.node();
    for (PodDemand other : List.copyOf(node.nominated.values())) {
      if (other.priority() < demand.priority()) {
        cluster.withdraw(other.uid());
        queue.add(other.pod().key(), other.priority());
      }
    }
    for (Preemption.Victim victim : preemption.victims()) {
      Tree pod = victim.demand().pod();
      PodRemoval.send(
          plan,
          pod,
          PodRemoval.disruption(
              pod,
              Preemption.REASON,
              "default-scheduler: preempting to accommodate a higher priority pod",
              plan.nowNanos()),
          ApiRequest.delete(ApiKind.POD, pod),
          result -> {
            retryUnless(result, demand.pod());
            return Optional.of(
                    Notice.normal(
                        pod,
                        "Preempted",
                        "Preempted by pod %s on node %s".formatted(demand.uid(), node.name)))
                .filter(_ -> result.succeeded());
          });
    }
  }

  /** The plan's requests are retried by another attempt. */
  private void retryUnless(ApiResult result, Tree pod) {
    if (!result.succeeded()) {
      queue.retry(pod.key());
    }
  }
}
