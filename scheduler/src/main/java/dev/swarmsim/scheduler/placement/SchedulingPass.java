package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.TieBreak;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One pass over all pending tasks, like SwarmKit's tick: preassigned tasks first, then the rest,
 * grouped by service and spec version. Groups are sorted so that runs are reproducible. Version 0,
 * which a new service starts with, gets no special treatment.
 */
final class SchedulingPass {
  private static final Comparator<Task> BY_ID = Comparator.comparing(Task::getId);

  private final StoreView view;
  private final Scheduler scheduler;
  private final TieBreak tieBreak;
  private final Deque<SchedulingDecision> decisions = new ArrayDeque<>();
  private final List<Task> outdatedUnplaced = new ArrayList<>();

  SchedulingPass(StoreView view, Scheduler scheduler, TieBreak tieBreak) {
    this.tieBreak = tieBreak;
    this.view = view;
    this.scheduler = scheduler;
  }

  /** Returns the decisions in the order in which they must be written. */
  Deque<SchedulingDecision> decide(Collection<Task> waiting) {
    List<Task> single = new ArrayList<>();
    TreeMap<String, TreeMap<Long, List<Task>>> unassigned = new TreeMap<>(tieBreak.order());
    for (Task task : waiting) {
      // A task that is to shut down gets no node. SwarmKit still assigns one; no container runs.
      if (isShutdownDesired(task) || !task.getNodeId().isEmpty()) {
        single.add(task);
      } else {
        unassigned
            .computeIfAbsent(task.getServiceId(), _ -> new TreeMap<>())
            .computeIfAbsent(task.getSpecVersion(), _ -> new ArrayList<>())
            .add(task);
      }
    }
    single.sort(BY_ID);
    single.forEach(this::confirmOrShutDown);
    unassigned.values().forEach(byVersion -> byVersion.values().forEach(this::place));
    return decisions;
  }

  /**
   * Returns the tasks of older spec versions that found no node. Their status is left unchanged.
   */
  List<Task> outdatedUnplaced() {
    return outdatedUnplaced;
  }

  private void place(List<Task> group) {
    Scheduler.Outcome outcome = scheduler.place(group);
    for (Placed placed : outcome.placements()) {
      decisions.add(new SchedulingDecision.Assign(placed, "scheduler assigned task to node"));
    }
    if (!outcome.unplaced().isEmpty()) {
      String reason = outcome.explanation().noSuitableNode();
      if (isOutdated(group.getFirst())) {
        outdatedUnplaced.addAll(outcome.unplaced());
      } else {
        outcome.unplaced().forEach(task -> keepPending(task, reason));
      }
    }
  }

  private void confirmOrShutDown(Task task) {
    if (isShutdownDesired(task)) {
      if (isOutdated(task)) {
        decisions.add(new SchedulingDecision.ShutDown(task));
      }
      return;
    }
    Scheduler.Confirmation confirmation = scheduler.confirm(task);
    Optional<Placed> placed = confirmation.placed();
    if (placed.isPresent()) {
      decisions.add(
          new SchedulingDecision.Assign(
              placed.get(), "scheduler confirmed task can run on preassigned node"));
    } else if (view.get(ObjectKind.NODE, task.getNodeId()).isPresent()) {
      keepPending(task, confirmation.explanation().bare());
    }
  }

  private void keepPending(Task task, String reason) {
    if (!task.getStatus().getErr().equals(reason)) {
      decisions.add(new SchedulingDecision.KeepPending(task, reason));
    }
  }

  private static boolean isShutdownDesired(Task task) {
    return task.getDesiredStateValue() >= TaskState.SHUTDOWN_VALUE;
  }

  /**
   * Returns whether the service has a newer spec. Only then does the scheduler shut down a pending
   * task that is no longer desired.
   */
  private boolean isOutdated(Task task) {
    return view.get(ObjectKind.SERVICE, task.getServiceId())
        .map(Service::getSpecVersion)
        .filter(version -> version > task.getSpecVersion())
        .isPresent();
  }
}
