package dev.swarmsim.simulator.advice.kube.survive;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.scheduling.PodScheduler;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.base.time.RandomStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Runs the scheduler alone on the replacements of lost pods, with the preemptions that they cause.
 */
final class Rescheduling {
  /** Longer than the scheduler's back-off. */
  private static final long ROUND_NANOS = 11 * Times.SECOND;

  private final ObjectCache objects = new ObjectCache();
  private final PodScheduler scheduler = new PodScheduler();
  private final KubeState before;
  private final List<String> replacements = new ArrayList<>();
  private long nowNanos;

  /** Starts with the lost nodes tainted, and with all pods where they are. */
  Rescheduling(KubeState before, Set<String> lost) {
    this.before = before;
    // These two complete the pod of a cron job.
    Stream.of(ApiKind.LIMIT_RANGE, ApiKind.PRIORITY_CLASS)
        .forEach(kind -> objects.mirror(kind, List.copyOf(before.objects().unsorted(kind))));
    for (ApiKind kind : PodScheduler.KINDS) {
      for (Tree object : before.objects().unsorted(kind)) {
        boolean down = kind == ApiKind.NODE && lost.contains(object.name());
        put(
            kind,
            object,
            down
                ? object
                    .plus("spec.taints", Nodes.taint(Nodes.UNREACHABLE, "NoSchedule"))
                    .plus("spec.taints", Nodes.taint(Nodes.UNREACHABLE, "NoExecute"))
                : object);
      }
    }
  }

  private void put(ApiKind kind, Tree named, Tree object) {
    Tree old = objects.put(kind, kind.key(named), object.isEmpty() ? null : object);
    scheduler.changed(
        new CacheChange(kind, old == null ? Tree.EMPTY : old, object, objects), _ -> {});
  }

  /** Evicts a pod of a lost node. It stays Terminating there, where affinities still see it. */
  void evict(Tree pod, boolean replaced) {
    put(
        ApiKind.POD,
        pod,
        pod.with("metadata.deletionTimestamp", pod.text("metadata.creationTimestamp")));
    if (replaced) {
      replace(pod);
    }
  }

  private void replace(Tree pod) {
    Tree next =
        pod.with("metadata.name", pod.name() + "+")
            .with("metadata.uid", pod.uid() + "+")
            .without("spec.nodeName")
            .put("status", Tree.of("phase", "Pending"));
    replacements.add(next.key());
    put(ApiKind.POD, next, next);
  }

  /** Returns a replacement with the name of its predecessor, as a stateful set creates it. */
  static Tree underOldName(Tree replacement) {
    return replacement.with("metadata.name", replacement.name().replace("+", ""));
  }

  /** Adds nodes with their pods, and schedules again. */
  void add(List<Tree> added) {
    added.forEach(object -> put(ApiKind.of(object).orElseThrow(), object, object));
    if (!added.isEmpty()) {
      run();
    }
  }

  /** Schedules until nothing changes. */
  void run() {
    RandomGenerator random = new RandomStreams(0).stream("rescheduling");

    for (int idle = 0; idle < 2; nowNanos += ROUND_NANOS) {
      var plan = new SyncPlan(objects, 0, nowNanos, random);
      scheduler.sync("", plan);
      idle++;
      // A result may add further steps.
      for (int i = 0; i < plan.steps().size(); i++) {
        SyncPlan.Step step = plan.steps().get(i);
        if (step.request().kind() == ApiKind.POD) {
          idle = apply(step.request()) ? 0 : idle;
          var _ = step.ended(ApiResult.ok(step.request().tree()));
        }
      }
    }
  }

  /** Returns whether the request has changed a pod. */
  private boolean apply(ApiRequest request) {
    Tree pod = objects.find(ApiKind.POD, request.key()).orElse(Tree.EMPTY);
    if (pod.isEmpty()) {
      return false;
    }
    Tree next = pod;
    if (request.verb() == ApiRequest.Verb.DELETE) {
      next = Tree.EMPTY;
    } else if (request.subresource().equals("binding")) {
      next = pod.with("spec.nodeName", request.tree().text("target.name"));
    } else if (request.verb() == ApiRequest.Verb.UPDATE) {
      next = request.tree();
    }
    put(ApiKind.POD, pod, next);
    if (next.isEmpty()
        && !before.object(before.workload(pod)).isEmpty()
        && !Owners.controller(pod).isEmpty()) {
      replace(pod);
    }
    return !next.equals(pod);
  }

  ObjectCache objects() {
    return objects;
  }

  /** Returns the new pods in their latest versions. */
  List<Tree> replacements() {
    return replacements.stream().flatMap(key -> objects.find(ApiKind.POD, key).stream()).toList();
  }
}
