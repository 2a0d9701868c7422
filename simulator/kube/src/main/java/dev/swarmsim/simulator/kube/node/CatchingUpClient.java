package dev.swarmsim.simulator.kube.node;

import dev.swarmsim.kubernetes.api.ApiClient;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.api.ObjectFilter;
import dev.swarmsim.kubernetes.api.Timers;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.imported.ObservedPrograms;
import java.util.List;
import java.util.function.Consumer;

/**
 * The client of a kubelet that starts imported pods. It holds back a pod's status and events until
 * the pod is again as it was, so that no controller and no user sees it start.
 */
final class CatchingUpClient implements ApiClient {
  /** Limits the wait for a state that the pod cannot reach, as when a scenario delays its start. */
  private static final long MAX_NANOS = 2 * Times.MINUTE;

  private final ApiClient client;
  private final Timers timers;
  private final ImportedNode node;
  private final long deadlineNanos;

  CatchingUpClient(ApiClient client, Timers timers, ImportedNode node) {
    this.client = client;
    this.timers = timers;
    this.node = node;
    this.deadlineNanos = timers.monotonicNanos() + MAX_NANOS;
  }

  @Override
  public void send(ApiRequest request, Consumer<ApiResult> result) {
    if (request.kind() == ApiKind.EVENT && holdsBackEvent(request.tree())) {
      timers.after(0, () -> result.accept(ApiResult.ok(request.tree())));
    } else if (request.kind() == ApiKind.POD
        && request.subresource().equals("status")
        && holdsBack(request.tree())) {
      // The kubelet tries again after a conflict.
      timers.after(0, () -> result.accept(new ApiResult(409, Tree.EMPTY, List.of())));
    } else {
      client.send(request, result);
    }
  }

  private boolean holdsBackEvent(Tree event) {
    String uid = event.text("involvedObject.uid");
    if (event.text("reason").equals("Unhealthy") && node.countsAsReady(uid)) {
      // The scenario fails a probe, so the pod will not be as it was.
      node.caughtUp(uid);
    }
    return node.catchingUp(uid).isPresent();
  }

  private boolean holdsBack(Tree pod) {
    boolean holds =
        Pods.isActive(pod)
            && node.catchingUp(pod.uid())
                .filter(was ->
                    node.isStuck(pod)
                        || ((timers.monotonicNanos() < deadlineNanos || node.isDeferred(pod.uid()))
                            && isBehind(pod, was)))
                .isPresent();
    if (!holds) {
      node.caughtUp(pod.uid());
    }
    return holds;
  }

  private static boolean isBehind(Tree pod, Tree imported) {
    boolean behind = false;
    for (Tree was : ObservedPrograms.statuses(imported)) {
      Tree now = ObservedPrograms.status(pod, was.text("name"));
      if (now.number("restartCount") > was.number("restartCount")
          || (was.has("state.running")
              && now.has("state.terminated")
              && now.number("restartCount") == was.number("restartCount"))) {
        // Something new has happened.
        return false;
      }
      behind |=
          (was.flag("ready") && !now.flag("ready"))
              || (was.has("state.running") && !now.has("state.running"))
              || (was.has("state.waiting") && now.has("state.terminated"))
              || (!ObservedPrograms.isCreating(was) && ObservedPrograms.isCreating(now));
    }
    return behind;
  }

  @Override
  public void watch(ObjectFilter filter, Watcher watcher) {
    client.watch(filter, watcher);
  }

  @Override
  public void whenUsed(ApiKind kind, Runnable task) {
    client.whenUsed(kind, task);
  }
}
