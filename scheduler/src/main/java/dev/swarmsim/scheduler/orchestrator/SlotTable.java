package dev.swarmsim.scheduler.orchestrator;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.StoreEvent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * The slots of a replicated service during a reconciliation. It follows the store's events, so that
 * a round costs as much as its changes, not as much as the service.
 *
 * <p>A slot is live if it counts as a replica; see {@link RestartSupervisor#updatable}.
 */
final class SlotTable {
  private final Service service;
  private final RestartSupervisor restarts;

  /** All tasks by slot, each slot in id order. */
  private final Map<Long, List<Task>> tasks = new LinkedHashMap<>();

  private final TreeMap<Long, List<Task>> live = new TreeMap<>();
  private Optional<ScaleDown> scaleDown = Optional.empty();

  /** The slots from 1 up to this one are live. */
  private long liveUpTo;

  SlotTable(Service service, List<Task> stored, RestartSupervisor restarts) {
    this.service = service;
    this.restarts = restarts;
    stored.forEach(task -> slotOf(task).add(task));
    tasks.forEach(this::classify);
  }

  Service service() {
    return service;
  }

  void apply(StoreEvent<Task> event) {
    Task task = event.object();
    List<Task> slot = slotOf(task);
    slot.removeIf(known -> known.getId().equals(task.getId()));
    event.after().ifPresent(slot::add);
    slot.sort(Comparator.comparing(Task::getId));
    classify(task.getSlot(), slot);
  }

  private List<Task> slotOf(Task task) {
    return tasks.computeIfAbsent(task.getSlot(), _ -> new ArrayList<>(1));
  }

  private void classify(long number, List<Task> slot) {
    List<Task> now = restarts.updatable(service, slot);
    List<Task> before = now.isEmpty() ? live.remove(number) : live.put(number, now);
    if (before != null) {
      scaleDown.ifPresent(order -> order.remove(before));
    }
    if (now.isEmpty()) {
      liveUpTo = Math.clamp(number - 1, 0, liveUpTo);
    } else {
      scaleDown.ifPresent(order -> order.add(now));
    }
  }

  /** Returns the updatable tasks of each live slot, in slot order. */
  Collection<List<Task>> live() {
    return live.values();
  }

  /** Returns the lowest slots that are not live. */
  LongStream free(long count) {
    while (live.containsKey(liveUpTo + 1)) {
      liveUpTo++;
    }
    return LongStream.iterate(liveUpTo + 1, slot -> slot + 1)
        .filter(slot -> !live.containsKey(slot))
        .limit(count);
  }

  /**
   * Returns the task ids of the slots that stay dead when the lowest {@code refilled} free ones get
   * a task.
   */
  List<String> deadTasks(long refilled) {
    if (tasks.size() == live.size()) {
      return List.of();
    }
    var dead = new TreeMap<>(tasks);
    dead.keySet().removeAll(live.keySet());
    free(refilled).forEach(dead::remove);
    return dead.values().stream().flatMap(List::stream).map(Task::getId).toList();
  }

  ScaleDown scaleDown() {
    if (scaleDown.isEmpty()) {
      var order = new ScaleDown();
      live.values().forEach(order::add);
      scaleDown = Optional.of(order);
    }
    return scaleDown.orElseThrow();
  }
}
