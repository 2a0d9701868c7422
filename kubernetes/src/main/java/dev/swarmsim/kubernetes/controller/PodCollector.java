package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.PodRemoval;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Fails and removes the pods that no kubelet will: those of a node that has not existed for 40 s,
 * and the deleted ones without a node or on a node that is not ready and out of service. It also
 * removes the oldest finished pods beyond a limit.
 *
 * <p>A key is a node's name, or empty. Kubernetes looks every 20 s, so a sync waits for such a
 * tick.
 */
final class PodCollector implements Controller {
  static final int MAX_FINISHED = 12_500;

  private static final long PERIOD_NANOS = 20 * Times.SECOND;
  private static final long QUARANTINE_NANOS = 40 * Times.SECOND;

  private final int maxFinished;

  /** The first tick at which each key had work. */
  private final Map<String, Long> tickNanos = new TreeMap<>();

  private final NavigableSet<Tree> finished =
      new TreeSet<>(
          Comparator.comparing((Tree pod) -> !pod.text("status.reason").equals("Evicted"))
              .thenComparing(pod -> pod.text("metadata.creationTimestamp"))
              .thenComparing(Tree::key));

  PodCollector(int maxFinished) {
    this.maxFinished = maxFinished;
  }

  @Override
  public String name() {
    return "pod-garbage-collector";
  }

  private static boolean isOutOfService(Tree node) {
    return Nodes.isOutOfService(node) && !Conditions.holds(node, "Ready");
  }

  private static boolean isAbandoned(Tree pod, ObjectCache objects) {
    boolean heldOnlyByFinalizers =
        Pods.isFinished(pod) && pod.number("metadata.deletionGracePeriodSeconds", -1) == 0;
    return !heldOnlyByFinalizers
        && (Pods.node(pod).isEmpty()
            ? pod.isDeleting()
            : objects
                .find(ApiKind.NODE, "", Pods.node(pod))
                .map(node -> pod.isDeleting() && isOutOfService(node))
                .orElse(true));
  }

  @Override
  public void changed(CacheChange change, Consumer<String> enqueue) {
    if (change.kind() == ApiKind.NODE && (change.affects() || isOutOfService(change.after()))) {
      enqueue.accept(change.object().name());
    } else if (change.kind() == ApiKind.POD) {
      if (Pods.isFinished(change.before())) {
        finished.remove(change.before());
      }
      if (Pods.isFinished(change.after()) && !change.after().isDeleting()) {
        finished.add(change.after());
      }
      if (finished.size() > maxFinished) {
        enqueue.accept("");
      }
      if (isAbandoned(change.after(), change.objects())) {
        enqueue.accept(Pods.node(change.after()));
      }
    }
  }

  @Override
  public void sync(String node, SyncPlan plan) {
    int excess = node.isEmpty() ? Math.max(0, finished.size() - maxFinished) : 0;
    List<Tree> pods =
        Stream.concat(
                plan.objects().podsOn(node).stream()
                    .filter(pod -> isAbandoned(pod, plan.objects())),
                finished.stream().limit(excess))
            .toList();
    plan.examined(plan.objects().podsOn(node).size());
    if (pods.isEmpty()) {
      tickNanos.remove(node);
      return;
    }
    long now = plan.monotonicNanos();
    boolean missing = !node.isEmpty() && plan.objects().find(ApiKind.NODE, "", node).isEmpty();
    long due =
        tickNanos.computeIfAbsent(node, _ -> Math.ceilDiv(now, PERIOD_NANOS) * PERIOD_NANOS)
            + (missing ? QUARANTINE_NANOS : 0);
    if (due > now) {
      plan.againAfter(due - now);
      return;
    }
    tickNanos.remove(node);
    if (missing) {
      LiveReads.ifNone(
          List.of(ApiRequest.get(ApiKind.NODE, "", node)),
          plan,
          () -> pods.forEach(pod -> remove(pod, orphaned(pod, plan), plan)));
    } else {
      pods.forEach(pod -> remove(pod, Tree.EMPTY, plan));
    }
  }

  private static Tree orphaned(Tree pod, SyncPlan plan) {
    return PodRemoval.disruption(
        pod, "DeletionByPodGC", "PodGC: node no longer exists", plan.nowNanos());
  }

  private static void remove(Tree pod, Tree status, SyncPlan plan) {
    ApiRequest deletion = ApiRequest.forceDelete(ApiKind.POD, pod);
    if (Pods.isFinished(pod)) {
      plan.send(deletion);
    } else {
      PodRemoval.send(
          plan,
          pod,
          status.put("phase", "Failed").put("observedGeneration", pod.at("metadata.generation")),
          deletion,
          _ -> Optional.empty());
    }
  }
}
