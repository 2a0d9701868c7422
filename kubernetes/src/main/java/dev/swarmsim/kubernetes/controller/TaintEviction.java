package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.Notice;
import dev.swarmsim.kubernetes.control.PodRemoval;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Deletes the pods of a node with a NoExecute taint once they no longer tolerate it. The first
 * deadline of a pod stays, even if its node's taints or its tolerations change their seconds, or if
 * its node is deleted.
 *
 * <p>"Marking for deletion" is recorded after the deletion, so that a retry does not repeat it;
 * Kubernetes records it before. A pod that is already gone gets no "Cancelling deletion".
 */
final class TaintEviction implements Controller {
  private static final String REASON = "DeletionByTaintManager";

  /** The deadlines by the pod's key. A new leader counts again. */
  private final Map<String, Long> dueNanos = new TreeMap<>();

  @Override
  public String name() {
    return "taint-eviction-controller";
  }

  private static List<Tree> evicting(Tree node) {
    return Nodes.taints(node).stream()
        .filter(taint -> taint.text("effect").equals("NoExecute"))
        .toList();
  }

  private static List<Tree> taintsOf(Tree pod, ObjectCache objects) {
    return evicting(objects.find(ApiKind.NODE, "", Pods.node(pod)).orElse(Tree.EMPTY));
  }

  @Override
  public void changed(CacheChange change, Consumer<String> enqueue) {
    if (change.kind() == ApiKind.NODE
        && !change.after().isEmpty()
        && !evicting(change.before()).equals(evicting(change.after()))) {
      change.objects().podsOn(change.object().name()).forEach(pod -> enqueue.accept(pod.key()));
    } else if (change.kind() == ApiKind.POD && change.after().isEmpty()) {
      dueNanos.remove(change.before().key());
    } else if (change.kind() == ApiKind.POD
        && change.affects("spec.nodeName", "spec.tolerations")
        && !taintsOf(change.after(), change.objects()).isEmpty()) {
      enqueue.accept(change.after().key());
    }
  }

  @Override
  public void sync(String key, SyncPlan plan) {
    Tree pod = plan.objects().find(ApiKind.POD, key).orElse(Tree.EMPTY);
    long now = plan.monotonicNanos();
    if (pod.isDeleting()
        && Conditions.find(pod, "DisruptionTarget").text("reason").equals(REASON)) {
      return;
    }
    List<Optional<Tree>> tolerations =
        taintsOf(pod, plan.objects()).stream()
            .map(taint -> Nodes.toleration(pod.tree("spec"), taint))
            .toList();
    OptionalLong seconds =
        tolerations.stream()
            .flatMap(Optional::stream)
            .filter(one -> one.has("tolerationSeconds"))
            .mapToLong(one -> Math.max(0, one.number("tolerationSeconds")))
            .min();
    if (tolerations.contains(Optional.<Tree>empty())) {
      dueNanos.put(key, now);
    } else if (seconds.isPresent()) {
      dueNanos.putIfAbsent(key, now + Times.seconds(seconds.getAsLong()));
    } else if (!dueNanos.containsKey(key)
        || plan.objects().find(ApiKind.NODE, "", Pods.node(pod)).isPresent()) {
      if (dueNanos.remove(key) != null) {
        plan.report(
            Notice.normal(pod, "TaintManagerEviction", "Cancelling deletion of Pod " + key));
      }
      return;
    }
    if (dueNanos.get(key) > now) {
      plan.againAfter(dueNanos.get(key) - now);
      return;
    }
    PodRemoval.send(
        plan,
        pod,
        PodRemoval.disruption(
            pod, REASON, "Taint manager: deleting due to NoExecute taint", plan.nowNanos()),
        ApiRequest.delete(ApiKind.POD, pod),
        result ->
            Optional.of(
                    Notice.normal(pod, "TaintManagerEviction", "Marking for deletion Pod " + key))
                .filter(_ -> result.succeeded()));
  }
}
