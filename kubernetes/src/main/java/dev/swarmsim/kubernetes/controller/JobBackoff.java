package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Delays the next pod of a job after failures: 10 s, doubled for each further failure, up to ten
 * minutes (Kubernetes, {@code job/backoff_utils.go}).
 *
 * <p>An instance has the failures since the job's last success. With {@code backoffLimitPerIndex},
 * the annotations of each pod have the earlier failures of its index instead.
 */
final class JobBackoff {
  private static final String FAILURES = "batch.kubernetes.io/job-index-failure-count";
  private static final String IGNORED = "batch.kubernetes.io/job-index-ignored-failure-count";
  private static final long FIRST_NANOS = 10 * Times.SECOND;
  private static final long MAX_NANOS = 10 * Times.MINUTE;

  private Set<String> recorded = new TreeSet<>();
  private long failures;
  private long lastFailureNanos;

  /** Records the ended pods that still have their finalizer, each of them once. */
  void record(List<Tree> ended) {
    ended.stream()
        .filter(pod -> !recorded.contains(pod.uid()))
        .sorted(Comparator.comparingLong(JobBackoff::endNanos).thenComparing(JobTally::isSucceeded))
        .forEach(pod -> {
          failures = JobTally.isSucceeded(pod) ? 0 : failures + 1;
          lastFailureNanos = endNanos(pod);
        });
    recorded = ended.stream().map(Tree::uid).collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the date from which the job may create pods. */
  long dueNanos() {
    return failures == 0 ? 0 : lastFailureNanos + delayNanos(failures - 1);
  }

  /** Returns the date from which a failed pod's index may get its next pod. */
  static long dueNanos(Tree failed) {
    return endNanos(failed) + delayNanos(attempts(failed));
  }

  private static long delayNanos(long doublings) {
    return Math.min(MAX_NANOS, FIRST_NANOS << Math.clamp(doublings, 0, 10));
  }

  /** Returns how many counted failures the index of a pod had before it. */
  static long failures(Tree pod) {
    return Dependents.annotation(pod, FAILURES);
  }

  /** Returns how many pods the index of a pod had before it. */
  static long attempts(Tree pod) {
    return failures(pod) + Dependents.annotation(pod, IGNORED);
  }

  /**
   * Passes the failures of an index on to its new pod.
   *
   * @param failed the pod that it replaces; empty for the first
   */
  static Tree withFailures(Tree pod, Tree failed, Tree job) {
    long counted = failures(failed);
    long ignored = attempts(failed) - counted;
    if (!failed.isEmpty() && JobFailureRule.matching(job, failed).counts()) {
      counted++;
    } else if (!failed.isEmpty()) {
      ignored++;
    }
    return pod.withAnnotation(FAILURES, Long.toString(counted))
        .withAnnotation(IGNORED, ignored > 0 ? Long.toString(ignored) : null);
  }

  /** Returns when a pod's last container ended, or else the best estimate of that. */
  private static long endNanos(Tree pod) {
    List<String> ends =
        Stream.concat(
                pod.trees("status.containerStatuses").stream(), Dependents.sidecarStatuses(pod))
            .map(one -> one.text("state.terminated.finishedAt"))
            .toList();
    Tree ready = Conditions.find(pod, "Ready");
    if (!ends.isEmpty() && !ends.contains("")) {
      return Times.parse(Collections.max(ends));
    } else if (ready.text("status").equals("False")) {
      return Times.parse(ready.text("lastTransitionTime"));
    } else if (pod.isDeleting()) {
      return Times.parse(pod.text("metadata.deletionTimestamp"))
          - Times.seconds(pod.number("metadata.deletionGracePeriodSeconds"));
    }
    return Times.parse(pod.text("metadata.creationTimestamp"));
  }
}
