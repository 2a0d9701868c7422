package dev.swarmsim.scheduler.orchestrator;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.leader.ControlLoop;
import dev.swarmsim.scheduler.leader.Transactor;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Deletes obsolete tasks (SwarmKit, {@code orchestrator/taskreaper}): tasks marked for removal that
 * have stopped or were never assigned, orphaned tasks without a service, and tasks beyond a slot's
 * history limit.
 *
 * <p>It runs 250 ms after the first relevant event, or immediately when more than 1000 items are
 * pending. A slot's history is pruned only after a task is created in it, so it shrinks lazily. The
 * limit counts all tasks of the slot, including the current one.
 */
public final class TaskReaper implements ControlLoop {
  /** Batching delay, in virtual nanoseconds. */
  public static final long BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** Number of pending items above which the reaper runs immediately. */
  public static final int MAX_PENDING = 1000;

  private final Transactor transactor;
  private final TreeMap<String, TreeSet<RestartHistory.Instance>> dirty = new TreeMap<>();
  private final TreeSet<String> removable = new TreeSet<>();

  /** The task ids of each slot, so that pruning a slot does not read its whole service. */
  private final Map<ServiceSlot, List<String>> bySlot = new LinkedHashMap<>();

  private long deadlineNanos = Long.MAX_VALUE;

  private record ServiceSlot(String serviceId, RestartHistory.Instance instance) {}

  public TaskReaper(Transactor transactor) {
    this.transactor = transactor;
  }

  @Override
  public void start(long nowNanos) {
    transactor.view().all(ObjectKind.TASK).forEach(this::noteRemovable);
    transactor.view().all(ObjectKind.TASK).forEach(task -> index(task, true));
    if (!removable.isEmpty()) {
      reap();
    }
  }

  @Override
  public void committed(long nowNanos, List<StoreEvent<?>> events) {
    boolean ofInterest = false;
    for (StoreEvent<?> event : events) {
      Optional<StoreEvent<Task>> change =
          event.about(ObjectKind.TASK).filter(task -> task.after().isPresent());
      change.ifPresent(this::noteTask);
      event
          .about(ObjectKind.TASK)
          .filter(task -> task.before().isEmpty() || task.after().isEmpty())
          .ifPresent(task -> index(task.object(), task.after().isPresent()));
      ofInterest |= change.isPresent() || event.about(ObjectKind.CLUSTER).isPresent();
    }
    if (removable.size() + dirtySlots() > MAX_PENDING) {
      reap();
    } else if (ofInterest && deadlineNanos == Long.MAX_VALUE) {
      deadlineNanos = nowNanos + BATCH_NANOS;
    }
  }

  @Override
  public void wake(long nowNanos) {
    if (nowNanos >= deadlineNanos) {
      reap();
    }
  }

  @Override
  public long deadlineNanos() {
    return deadlineNanos;
  }

  private void index(Task task, boolean exists) {
    var slot = new ServiceSlot(task.getServiceId(), created(task));
    List<String> ids = bySlot.computeIfAbsent(slot, _ -> new ArrayList<>(1));
    if (exists) {
      ids.add(task.getId());
    } else {
      ids.remove(task.getId());
    }
    if (ids.isEmpty()) {
      bySlot.remove(slot);
    }
  }

  private int dirtySlots() {
    int slots = 0;
    for (TreeSet<RestartHistory.Instance> ofService : dirty.values()) {
      slots += ofService.size();
    }
    return slots;
  }

  private void noteTask(StoreEvent<Task> change) {
    Task task = change.object();
    if (change.before().isEmpty()) {
      // Jobs keep all their tasks.
      if (!task.hasJobIteration()) {
        dirty.computeIfAbsent(task.getServiceId(), _ -> new TreeSet<>()).add(created(task));
      }
    } else {
      noteRemovable(task);
    }
  }

  /** Returns the slot of a new task or, for a global service, its preassigned node. */
  private static RestartHistory.Instance created(Task task) {
    return new RestartHistory.Instance(task.getSlot(), task.getSlot() == 0 ? task.getNodeId() : "");
  }

  private void noteRemovable(Task task) {
    if (isRemovable(task)) {
      removable.add(task.getId());
    }
  }

  private static boolean isRemovable(Task task) {
    int state = task.getStatus().getStateValue();
    boolean serviceless = task.getServiceId().isEmpty() && state >= TaskState.ORPHANED_VALUE;
    boolean markedForRemoval =
        task.getDesiredState() == TaskState.REMOVE
            && (state < TaskState.ASSIGNED_VALUE || state >= TaskState.COMPLETE_VALUE);
    return serviceless || markedForRemoval;
  }

  private void reap() {
    deadlineNanos = Long.MAX_VALUE;
    if (removable.isEmpty() && dirty.isEmpty()) {
      return;
    }
    TreeSet<String> toDelete = new TreeSet<>(removable);
    removable.clear();
    StoreView view = transactor.view();
    dirty.entrySet().removeIf(entry -> prune(view, entry.getKey(), entry.getValue(), toDelete));
    if (!toDelete.isEmpty()) {
      Iterator<String> taskIds = toDelete.iterator();
      Changes.submit(
          transactor,
          "reaper: delete old tasks",
          changes -> changes.eachTask(taskIds, changes::delete));
    }
  }

  /** Selects excess tasks in a service's dirty slots; true if no slot remains dirty. */
  private boolean prune(
      StoreView view,
      String serviceId,
      SortedSet<RestartHistory.Instance> instances,
      SortedSet<String> toDelete) {
    Optional<Service> service = view.get(ObjectKind.SERVICE, serviceId);
    long limit = service.map(found -> limit(view, found)).orElse(-1L);
    if (limit < 0) {
      return true;
    }
    instances.removeIf(instance -> {
      List<String> ids = bySlot.getOrDefault(new ServiceSlot(serviceId, instance), List.of());
      return ids.size() <= limit
          || prune(
              ids.stream().flatMap(id -> view.get(ObjectKind.TASK, id).stream()).toList(),
              limit,
              toDelete);
    });
    return instances.isEmpty();
  }

  /**
   * Selects for deletion the oldest tasks of a slot that have ended or will never run. A slot with
   * several unfinished tasks stays dirty, so that the next round checks it again.
   */
  private static boolean prune(List<Task> slot, long limit, SortedSet<String> toDelete) {
    long surplus = slot.size() - limit;
    int unfinished = 0;
    for (Task task : slot.stream().sorted(Tasks.BY_STATUS_TIME).toList()) {
      if (surplus <= 0) {
        break;
      }
      if (Tasks.hasEnded(task) || willNeverRun(task)) {
        toDelete.add(task.getId());
        surplus--;
      } else {
        unfinished++;
      }
    }
    return unfinished <= 1;
  }

  private static boolean willNeverRun(Task task) {
    return task.getStatus().getStateValue() < TaskState.ASSIGNED_VALUE && !Tasks.isDesired(task);
  }

  /**
   * Returns the history limit; negative keeps everything. A restart attempt limit overrides the
   * cluster setting, so that all attempts are kept.
   */
  private static long limit(StoreView view, Service service) {
    long attempts = service.getSpec().getTask().getRestart().getMaxAttempts();
    if (attempts > 0) {
      return attempts + 1;
    }
    return Defaults.taskHistoryRetentionLimit(view.cluster().orElse(Cluster.getDefaultInstance()));
  }
}
