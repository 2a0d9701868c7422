package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Creates and deletes the pods of a job in one sync (Kubernetes, {@code manageJob}). */
record JobPods(Tree job, List<Tree> pods, JobTally tally, SyncPlan plan) {
  private List<Tree> active() {
    return pods.stream().filter(Pods::isActive).toList();
  }

  /** Deletes all active pods of a job that has its verdict. */
  void stop(boolean failed) {
    if (failed) {
      active().forEach(pod -> Dependents.delete(job, pod, plan));
    } else {
      active().forEach(this::dismiss);
    }
  }

  /**
   * Deletes a pod without counting it as failed: first its finalizer, and in the next sync the pod.
   */
  private void dismiss(Tree pod) {
    if (JobTally.isTracked(pod)) {
      JobTally.release(pod, plan);
    } else {
      Dependents.delete(job, pod, plan);
    }
  }

  void resize(JobBackoff backoff, SlowStart batch) {
    List<Tree> active = active();
    long left =
        job.has("spec.completions")
            ? job.number("spec.completions") - tally.succeeded()
            : tally.succeeded() > 0 ? active.size() : Long.MAX_VALUE;
    int desired = job.flag("spec.suspend") ? 0 : Math.clamp(left, 0, job.count("spec.parallelism"));
    List<Tree> excess = excess(active, desired);
    excess.stream().limit(Dependents.BURST).forEach(this::dismiss);
    long missing =
        desired - active.size() - (tally.waitsForEnd() ? job.number("status.terminating") : 0);
    if (excess.isEmpty()
        && missing > 0
        && (job.has("spec.backoffLimitPerIndex") || isDue(backoff.dueNanos()))) {
      batch.create(job, newPods((int) Math.min(missing, Dependents.BURST)), Dependents.BURST, plan);
    }
  }

  private boolean isDue(long dateNanos) {
    plan.againAt(dateNanos);
    return dateNanos <= plan.nowNanos();
  }

  /** Returns the pods without an index of their own, and those beyond the desired number. */
  private List<Tree> excess(List<Tree> active, int desired) {
    var excess = new ArrayList<Tree>();
    var kept = new ArrayList<Tree>();
    if (JobIndexes.isIndexed(job)) {
      active.stream()
          .collect(
              Collectors.groupingBy(
                  pod -> JobIndexes.of(pod, job), TreeMap::new, Collectors.toList()))
          .forEach((index, same) -> split(same, index < 0 ? 0 : 1, excess, kept));
    } else {
      kept.addAll(active);
    }
    split(kept, desired, excess, new ArrayList<>());
    return excess;
  }

  /**
   * Keeps the best of some pods. One whose finalizer is gone has been chosen in an earlier sync.
   */
  private static void split(List<Tree> pods, int keep, List<Tree> excess, List<Tree> kept) {
    if (pods.size() <= keep) {
      kept.addAll(pods);
      return;
    }
    List<Tree> sorted =
        DeletionOrder.ofJob(pods).stream()
            .sorted(Comparator.comparing(JobTally::isTracked))
            .toList();
    excess.addAll(sorted.subList(0, pods.size() - keep));
    kept.addAll(sorted.subList(pods.size() - keep, pods.size()));
  }

  private List<Tree> newPods(int count) {
    Tree pod = JobTally.tracked(Dependents.pod(job, job.tree("spec.template")));
    if (!JobIndexes.isIndexed(job)) {
      return Collections.nCopies(count, pod);
    }
    BitSet taken =
        JobIndexes.of(
            pods.stream()
                .filter(one -> tally.waitsForEnd() ? !Pods.isFinished(one) : Pods.isActive(one)),
            job);
    taken.or(tally.succeededIndexes());
    taken.or(tally.failedIndexes());
    return IntStream.iterate(
            taken.nextClearBit(0),
            index -> index < JobIndexes.end(job),
            index -> taken.nextClearBit(index + 1))
        .limit(count)
        .filter(index ->
            tally.retried(index).isEmpty() || isDue(JobBackoff.dueNanos(tally.retried(index))))
        .mapToObj(index -> indexed(pod, index))
        .toList();
  }

  private Tree indexed(Tree pod, int index) {
    Tree assigned = JobIndexes.assign(pod, job.name(), index);
    return job.has("spec.backoffLimitPerIndex")
        ? JobBackoff.withFailures(assigned, tally.retried(index), job)
        : assigned;
  }
}
