package dev.swarmsim.kubernetes.kubelet;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The pods whose start the runtime has {@linkplain PodRuntime#defer deferred}. The first change of
 * one starts it as it was, and reaches its worker once its containers run.
 */
final class DeferredPods {
  private static final long POLL_NANOS = 50 * Times.MILLISECOND;
  private static final int MAX_POLLS = 200;

  private final KubeletContext context;

  /** By uid, the changes that wait; none before the start. */
  private final Map<String, List<Runnable>> waiting = new TreeMap<>();

  /** Each of these holds all disks of the node until it has started, so they start together. */
  private final Deque<PodWorker> withClaims = new ArrayDeque<>();

  DeferredPods(KubeletContext context) {
    this.context = context;
  }

  /** Returns whether a new worker is left idle. */
  boolean defer(PodWorker worker) {
    boolean deferred = context.runtime().defer(worker.pod(), () -> whenStarted(worker, () -> {}));
    if (deferred) {
      waiting.put(worker.pod().uid(), new ArrayList<>());
      if (!Pods.claims(worker.pod()).isEmpty()) {
        withClaims.add(worker);
      }
    }
    return deferred;
  }

  /** Applies a change to a worker; immediately, unless its pod is deferred. */
  void whenStarted(PodWorker worker, Runnable change) {
    while (!withClaims.isEmpty() && !Pods.claims(worker.pod()).isEmpty()) {
      apply(withClaims.remove(), () -> {});
    }
    apply(worker, change);
  }

  private void apply(PodWorker worker, Runnable change) {
    List<Runnable> changes = waiting.get(worker.pod().uid());
    if (changes == null) {
      change.run();
      return;
    }
    changes.add(change);
    if (changes.size() == 1) {
      worker.update(worker.pod());
      await(worker.pod(), MAX_POLLS);
    }
  }

  private void await(Tree pod, int pollsLeft) {
    if (pollsLeft > 0
        && context.runtime().instances(pod.uid()).stream().filter(PodRuntime.Instance::runs).count()
            < Pods.lastingContainers(pod).count()) {
      context.timers().after(POLL_NANOS, () -> await(pod, pollsLeft - 1));
    } else {
      waiting.remove(pod.uid()).forEach(Runnable::run);
    }
  }
}
