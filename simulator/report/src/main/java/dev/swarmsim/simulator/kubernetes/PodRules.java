package dev.swarmsim.simulator.kubernetes;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The kubelet's back-off for crashed containers and failed image pulls. It needs no control plane.
 *
 * <p>Swarm retries more often, so its attempts show whether the kubelet's next one would fail.
 */
final class PodRules {
  private static final long FIRST_BACK_OFF_NANOS = 10 * ModelTimers.SECOND;
  private static final long MAX_BACK_OFF_NANOS = 300 * ModelTimers.SECOND;

  /** Running time after which the back-off is reset. */
  private static final long RESET_NANOS = 2 * MAX_BACK_OFF_NANOS;

  /** A pod whose container has crashed recently. */
  private static final class Pod {
    private long backOffNanos;
    private long startNanos;
    private boolean crashDue;
  }

  private record Pull(String image, boolean succeeds) {}

  private final ModelTimers timers;
  private final ComparisonLog log;
  private final Consumer<String> onPulled;

  /** Pods by service, then by replica. */
  private final Map<String, Map<String, Pod>> pods = new TreeMap<>();

  /** The next pull of each service in ImagePullBackOff. */
  private final Map<String, Pull> pulls = new TreeMap<>();

  PodRules(ModelTimers timers, ComparisonLog log, Consumer<String> onPulled) {
    this.onPulled = onPulled;
    this.timers = timers;
    this.log = log;
  }

  void killed(String service, String replica) {
    Pod pod = pod(service, replica);
    if (pod.startNanos <= timers.nowNanos()) {
      crash(replica, pod);
    }
  }

  void exited(String service, String replica, long ranNanos) {
    Pod pod = pod(service, replica);
    if (!pod.crashDue) {
      pod.crashDue = true;
      timers.set("stop/" + replica, pod.startNanos + ranNanos, () -> crash(replica, pod));
    }
  }

  private Pod pod(String service, String replica) {
    return pods.computeIfAbsent(service, name -> new TreeMap<>())
        .computeIfAbsent(replica, name -> new Pod());
  }

  private void crash(String replica, Pod pod) {
    String subject = "pod/" + replica;
    long wait = timers.nowNanos() - pod.startNanos > RESET_NANOS ? 0 : pod.backOffNanos;
    timers.cancel("stop/" + replica);
    pod.crashDue = false;
    pod.startNanos = timers.nowNanos() + wait;
    pod.backOffNanos = doubled(wait);
    if (wait > 0) {
      log.enter(
          subject,
          KubernetesPhase.CRASH_LOOP,
          "%s is in CrashLoopBackOff (%d s)".formatted(replica, wait / ModelTimers.SECOND),
          "restart",
          pod.startNanos);
    }
    timers.set(
        subject,
        pod.startNanos,
        () ->
            log.notice(
                subject,
                KubernetesPhase.RESTARTED,
                "the kubelet restarts " + replica + " on the same node"));
  }

  void pulled(String service, String image, boolean succeeded) {
    Pull next = pulls.get(service);
    // Swarm's rollback pulls the old image, while Kubernetes would keep trying the new one.
    if (next != null && next.image().equals(image)) {
      pulls.put(service, new Pull(image, succeeded));
    } else if (next == null && !succeeded) {
      pulls.put(service, new Pull(image, false));
      pull(service, FIRST_BACK_OFF_NANOS);
    }
  }

  private void pull(String service, long waitNanos) {
    String subject = "image/" + service;
    if (pulls.get(service).succeeds()) {
      pulls.remove(service);
      log.notice(subject, KubernetesPhase.RECOVERED, "the image of " + service + " is pulled");
      onPulled.accept(service);
      return;
    }
    long retry = timers.nowNanos() + waitNanos;
    log.enter(
        subject,
        KubernetesPhase.IMAGE_BACK_OFF,
        "%s is in ImagePullBackOff (%d s)".formatted(service, waitNanos / ModelTimers.SECOND),
        "next pull",
        retry);
    timers.set(subject, retry, () -> pull(service, doubled(waitNanos)));
  }

  void outOfResources(String service) {
    log.enter(
        "scheduling/" + service,
        KubernetesPhase.PENDING,
        "pods of " + service + " are Pending: no node has enough CPU or memory");
  }

  void scheduled(String service) {
    log.leave("scheduling/" + service);
  }

  /** Deletes the pods of a service, and with them their back-off. */
  void delete(String service) {
    for (String replica : pods.getOrDefault(service, Map.of()).keySet()) {
      timers.cancel("stop/" + replica);
      end("pod/" + replica);
    }
    pods.remove(service);
    pulls.remove(service);
    end("image/" + service);
  }

  private void end(String subject) {
    timers.cancel(subject);
    log.leave(subject);
  }

  private static long doubled(long waitNanos) {
    return Math.clamp(2 * waitNanos, FIRST_BACK_OFF_NANOS, MAX_BACK_OFF_NANOS);
  }
}
