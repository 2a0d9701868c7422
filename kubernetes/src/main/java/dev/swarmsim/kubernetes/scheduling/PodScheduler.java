package dev.swarmsim.kubernetes.scheduling;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.Notice;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.StorageRules;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Binds pending pods to nodes, the highest priority and the oldest first.
 *
 * <p>A pod that fits nowhere waits for a change that could help, and at least for a back-off of 1
 * to 10 s. A chosen node counts as loaded before the binding is stored.
 */
public final class PodScheduler implements Controller {
  /** The kinds that it watches. */
  public static final List<ApiKind> KINDS =
      List.of(
          ApiKind.POD,
          ApiKind.NODE,
          ApiKind.SERVICE,
          ApiKind.REPLICA_SET,
          ApiKind.REPLICATION_CONTROLLER,
          ApiKind.STATEFUL_SET,
          ApiKind.NAMESPACE,
          ApiKind.CLAIM,
          ApiKind.VOLUME,
          ApiKind.STORAGE_CLASS);

  private static final int BATCH = 100;
  private static final int MIN_CANDIDATES = 100;
  private static final long MAX_BACKOFF_NANOS = 10 * Times.SECOND;
  private static final String UNHELPFUL = "Preemption is not helpful for scheduling";

  /** A pod without a node. */
  private record Pending(
      String key, long priority, long order, int attempts, long notBeforeNanos) {}

  private final ClusterLoad cluster = new ClusterLoad();
  private final Map<String, Pending> pending = new LinkedHashMap<>();
  private final NavigableSet<Pending> active =
      new TreeSet<>(
          Comparator.comparingLong((Pending one) -> -one.priority())
              .thenComparingLong(Pending::order));
  private final NavigableSet<Pending> backingOff =
      new TreeSet<>(
          Comparator.comparingLong(Pending::notBeforeNanos).thenComparingLong(Pending::order));
  private final Set<Pending> unschedulable = new LinkedHashSet<>();

  /** Those of the unschedulable pods that the placement of another pod could help. */
  private final Set<Pending> topological = new LinkedHashSet<>();

  private long arrivals;
  private int nextNode;

  @Override
  public String name() {
    return "default-scheduler";
  }

  @Override
  public void changed(CacheChange change, Consumer<String> enqueue) {
    switch (change.kind()) {
      case POD -> podChanged(change);
      case NODE -> {
        cluster.describe(change.object().name(), change.after());
        if (change.affects("spec", "metadata.labels", "status.allocatable")) {
          wake(unschedulable);
        }
      }
      case CLAIM, VOLUME, STORAGE_CLASS -> wake(unschedulable);
      default -> {
        // The other kinds only affect scores.
      }
    }
    if (!active.isEmpty() || !backingOff.isEmpty()) {
      enqueue.accept("");
    }
  }

  private void podChanged(CacheChange change) {
    if (!change.affects("spec", "metadata.labels", "metadata.deletionTimestamp")
        && Pods.isFinished(change.before()) == Pods.isFinished(change.after())) {
      return;
    }
    Tree pod = change.after();
    boolean wasPlaced = cluster.isPlaced(change.object().uid());
    cluster.remove(change.object().uid());
    Pending old = pending.remove(change.object().key());
    if (old != null) {
      List.of(active, backingOff, unschedulable, topological).forEach(queue -> queue.remove(old));
    }
    if (!Pods.node(pod).isEmpty() && !Pods.isFinished(pod)) {
      cluster.add(PodDemand.of(pod), cluster.node(Pods.node(pod)));
      wake(topological);
    } else if (wasPlaced) {
      wake(unschedulable);
    }
    if (Pods.node(pod).isEmpty()
        && Pods.isActive(pod)
        && pod.text("spec.schedulerName").equals(name())
        && !pod.has("spec.schedulingGates")) {
      var waiting = new Pending(pod.key(), pod.number("spec.priority"), arrivals++, 0, 0);
      pending.put(pod.key(), waiting);
      active.add(waiting);
    }
  }

  private void wake(Set<Pending> pods) {
    for (Pending pod : List.copyOf(pods)) {
      unschedulable.remove(pod);
      topological.remove(pod);
      backingOff.add(pod);
    }
  }

  @Override
  public void sync(String key, SyncPlan plan) {
    while (!backingOff.isEmpty() && backingOff.first().notBeforeNanos() <= plan.monotonicNanos()) {
      active.add(backingOff.removeFirst());
    }
    for (int i = 0; i < BATCH && !active.isEmpty(); i++) {
      plan.examined(5);
      Pending next = active.removeFirst();
      schedule(next, plan.objects().find(ApiKind.POD, next.key()).orElseThrow(), plan);
    }
    if (!active.isEmpty() || !backingOff.isEmpty()) {
      plan.againAfter(
          active.isEmpty() ? backingOff.first().notBeforeNanos() - plan.monotonicNanos() : 0);
    }
  }

  private void schedule(Pending waiting, Tree pod, SyncPlan plan) {
    cluster.remove(pod.uid());
    PodDemand demand = PodDemand.of(pod);
    var filters = new NodeFilters(demand, cluster, plan.objects());
    var refusals = new LinkedHashMap<NodeLoad, NodeFilters.Refusal>();
    List<NodeLoad> feasible =
        filters.obstacle().isPresent() ? List.of() : feasible(pod, filters, refusals);
    if (feasible.isEmpty()) {
      park(waiting, pod, plan);
      fail(demand, filters, refusals, plan);
      return;
    }
    NodeLoad node = NodeScores.best(demand, feasible, filters.topology(), plan.random());
    cluster.add(demand, node);
    if (!filters.unboundClaims().isEmpty()) {
      park(waiting, pod, plan);
      filters.unboundClaims().stream()
          .filter(claim -> claim.annotations().get(StorageRules.SELECTED_NODE) == null)
          .forEach(
              claim ->
                  plan.send(
                          ApiRequest.patch(
                              ApiKind.CLAIM,
                              claim,
                              Tree.EMPTY.withAnnotation(StorageRules.SELECTED_NODE, node.name)))
                      .then(result -> retryUnless(result, pod)));
      return;
    }
    Tree binding =
        Tree.of(
            "metadata",
            Tree.of("name", pod.name(), "uid", pod.uid()),
            "target",
            Tree.of("kind", "Node", "name", node.name));
    plan.send(
            new ApiRequest(
                ApiRequest.Verb.CREATE,
                ApiKind.POD,
                pod.namespace(),
                pod.name(),
                "binding",
                binding,
                Tree.EMPTY))
        .then(
            result ->
                result.succeeded()
                    ? Optional.of(
                        Notice.normal(
                            pod,
                            "Scheduled",
                            "Successfully assigned " + pod.key() + " to " + node.name))
                    : retryUnless(result, pod));
  }

  /** Returns a pod to the queue after a failed request, unless it has been bound or deleted. */
  private Optional<Notice> retryUnless(ApiResult result, Tree pod) {
    Pending waiting = pending.get(pod.key());
    if (!result.succeeded() && waiting != null) {
      cluster.remove(pod.uid());
      wake(new LinkedHashSet<>(List.of(waiting)));
    }
    return Optional.empty();
  }

  private void park(Pending waiting, Tree pod, SyncPlan plan) {
    long backoff = Math.min(MAX_BACKOFF_NANOS, Times.SECOND << Math.min(waiting.attempts(), 4));
    var parked =
        new Pending(
            waiting.key(),
            waiting.priority(),
            waiting.order(),
            waiting.attempts() + 1,
            plan.monotonicNanos() + backoff);
    pending.put(parked.key(), parked);
    unschedulable.add(parked);
    if (pod.has("spec.affinity.podAffinity") || pod.has("spec.topologySpreadConstraints")) {
      topological.add(parked);
    }
  }

  /**
   * Returns nodes that can take a pod. In a large cluster the search stops early, and the next one
   * continues there.
   */
  private List<NodeLoad> feasible(
      Tree pod, NodeFilters filters, Map<NodeLoad, NodeFilters.Refusal> refusals) {
    String nominated = pod.text("status.nominatedNodeName");
    if (!nominated.isEmpty()
        && !cluster.node(nominated).node.isEmpty()
        && filters.refusal(cluster.node(nominated)) == null) {
      return List.of(cluster.node(nominated));
    }
    String pinned = Nodes.pinned(pod.tree("spec"));
    List<NodeLoad> nodes =
        pinned.isEmpty()
            ? cluster.nodes()
            : Stream.of(cluster.node(pinned)).filter(node -> !node.node.isEmpty()).toList();
    int enough =
        Math.max(MIN_CANDIDATES, nodes.size() * Math.max(5, 50 - nodes.size() / 125) / 100);
    var feasible = new ArrayList<NodeLoad>();
    for (int i = 0; i < nodes.size() && feasible.size() < enough; i++) {
      nextNode = (nextNode + 1) % nodes.size();
      NodeFilters.Refusal refusal = filters.refusal(nodes.get(nextNode));
      if (refusal == null) {
        feasible.add(nodes.get(nextNode));
      } else if (feasible.isEmpty()) {
        refusals.put(nodes.get(nextNode), refusal);
      }
    }
    return feasible;
  }

  private void fail(
      PodDemand demand,
      NodeFilters filters,
      Map<NodeLoad, NodeFilters.Refusal> refusals,
      SyncPlan plan) {
    Tree pod = demand.pod();
    var reasons = new TreeMap<String, Integer>();
    var unhelpful = new TreeMap<String, Integer>();
    var options = new ArrayList<Preemption>();
    boolean mayPreempt = !pod.text("spec.preemptionPolicy").equals("Never");
    for (NodeLoad node : cluster.nodes()) {
      NodeFilters.Refusal refusal =
          refusals.getOrDefault(
              node,
              new NodeFilters.Refusal("node(s) didn't satisfy plugin(s) [NodeAffinity]", false));
      refusal.reasons().forEach(reason -> reasons.merge(reason, 1, Integer::sum));
      if (refusal.resolvable() && mayPreempt) {
        Preemption.on(
                node,
                demand,
                cluster,
                plan.objects(),
                reason -> unhelpful.merge(reason, 1, Integer::sum))
            .ifPresent(options::add);
      } else {
        unhelpful.merge(UNHELPFUL, 1, Integer::sum);
      }
    }
    // Victims that are already leaving are preferred, so that waiting for them evicts no others.
    Optional<Preemption> chosen =
        options.stream()
            .min(
                Comparator.comparing(
                        (Preemption one) ->
                            !one.node().name.equals(pod.text("status.nominatedNodeName")))
                    .thenComparing(Preemption.LEAST_HARM));
    chosen.ifPresent(preemption -> evict(preemption, demand, plan));
    String unavailable = "0/" + cluster.nodes().size() + " nodes are available: ";
    String preemption =
        chosen.isPresent()
            ? ""
            : " no new claims to deallocate, preemption: "
                + (mayPreempt
                    ? unavailable + list(unhelpful) + "."
                    : "not eligible due to preemptionPolicy=Never.");
    String message =
        cluster.nodes().isEmpty()
            ? "no nodes available to schedule pods"
            : unavailable + filters.obstacle().orElseGet(() -> list(reasons)) + "." + preemption;
    plan.report(Notice.warning(pod, "FailedScheduling", message));
    Tree failed =
        Pods.withCondition(
                pod,
                Conditions.of("PodScheduled", false, "Unschedulable", message),
                plan.nowNanos())
            .with("status.nominatedNodeName", chosen.map(one -> one.node().name).orElse(null));
    if (!failed.equals(pod)) {
      plan.send(ApiRequest.updateStatus(ApiKind.POD, failed))
          .then(result -> retryUnless(result, pod));
    }
  }

  /** Deletes the victims, and holds their room for the pod. */
  private void evict(Preemption preemption, PodDemand demand, SyncPlan plan) {
    cluster.add(demand, preemption.node());
    preemption.victims().stream()
        .map(PodDemand::pod)
        .filter(victim -> !victim.isDeleting())
        .forEach(
            victim ->
                plan.send(ApiRequest.delete(ApiKind.POD, victim))
                    .reports(
                        victim,
                        "Preempted",
                        "Preempted by pod %s on node %s"
                            .formatted(demand.pod().uid(), preemption.node().name)));
  }

  private static String list(SortedMap<String, Integer> counts) {
    return counts.entrySet().stream()
        .map(count -> count.getValue() + " " + count.getKey())
        .sorted()
        .collect(Collectors.joining(", "));
  }
}
