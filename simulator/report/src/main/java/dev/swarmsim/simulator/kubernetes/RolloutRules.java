package dev.swarmsim.simulator.kubernetes;

import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Rolling updates of a Deployment (25 % surge, 25 % unavailable) or DaemonSet (one node at a time).
 */
final class RolloutRules {
  /** {@code progressDeadlineSeconds}. */
  private static final long DEADLINE_NANOS = 600 * ModelTimers.SECOND;

  private final ModelTimers timers;
  private final ComparisonLog log;

  /** Replicas of the services with a rollout in progress; empty for a DaemonSet. */
  private final Map<String, OptionalLong> rolling = new TreeMap<>();

  private final Set<String> stuck = new TreeSet<>();

  RolloutRules(ModelTimers timers, ComparisonLog log) {
    this.timers = timers;
    this.log = log;
  }

  void start(String service, OptionalLong replicas) {
    end(service);
    rolling.put(service, replicas);
    long count = replicas.orElse(0);
    String pace =
        replicas.isEmpty()
            ? "one node at a time"
            : "with at most %d pods and at least %d available"
                .formatted(count + surge(count), count - unavailable(count));
    log.notice(subject(service), KubernetesPhase.ROLLOUT, service + " rolls out " + pace);
  }

  void fail(String service) {
    if (!rolling.containsKey(service) || !stuck.add(service)) {
      return;
    }
    String subject = subject(service);
    String rollout = "the rollout of " + service;
    OptionalLong replicas = rolling.get(service);
    if (replicas.isEmpty()) {
      log.enter(subject, KubernetesPhase.ROLLOUT_STUCK, rollout + " is stuck at its first node");
      return;
    }
    long count = replicas.getAsLong();
    long deadline = timers.nowNanos() + DEADLINE_NANOS;
    log.enter(
        subject,
        KubernetesPhase.ROLLOUT_STUCK,
        "%s is stuck (old pods serving: %d, new pods failing: %d)"
            .formatted(rollout, count - unavailable(count), surge(count) + unavailable(count)),
        "reported as failed",
        deadline);
    timers.set(
        subject,
        deadline,
        () ->
            log.enter(
                subject,
                KubernetesPhase.ROLLOUT_TIMED_OUT,
                rollout + " has exceeded its progress deadline; nothing rolls it back"));
  }

  /** Continues a rollout that was stuck for lack of its image. */
  void resume(String service) {
    if (stuck.contains(service)) {
      start(service, rolling.get(service));
    }
  }

  void end(String service) {
    rolling.remove(service);
    stuck.remove(service);
    timers.cancel(subject(service));
    log.leave(subject(service));
  }

  private static long surge(long replicas) {
    return Math.ceilDiv(replicas, 4);
  }

  private static long unavailable(long replicas) {
    return replicas / 4;
  }

  private static String subject(String service) {
    return "rollout/" + service;
  }
}
