package dev.swarmsim.scheduler.orchestrator;

import dev.swarmsim.scheduler.model.Task;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;

/**
 * The workers of a rolling update, sorted by what they wait for. Every slot is a commit of its own,
 * so visiting all workers after each commit would cost slots times parallelism.
 */
final class UpdateWorkers {
  private final List<UpdateWorker> workers;
  private final BitSet idle = new BitSet();

  /** The workers that the next {@link #advance} visits. */
  private final BitSet ready = new BitSet();

  private final Map<String, Integer> byAwaitedTask = new LinkedHashMap<>();
  private final PriorityQueue<Integer> pausing;

  UpdateWorkers(List<UpdateWorker> workers) {
    this.workers = workers;
    this.pausing =
        new PriorityQueue<>(Comparator.comparingLong(i -> workers.get(i).deadlineNanos()));
    idle.set(0, workers.size());
  }

  boolean anyIdle() {
    return !idle.isEmpty();
  }

  boolean allIdle() {
    return idle.nextClearBit(0) == workers.size();
  }

  long deadlineNanos() {
    return pausing.isEmpty() ? Long.MAX_VALUE : workers.get(pausing.peek()).deadlineNanos();
  }

  /** Gives a slot to the first idle worker; {@code then} runs once its write is committed. */
  void begin(String serviceId, List<Task> slot, Runnable then) {
    int i = idle.nextSetBit(0);
    idle.clear(i);
    workers
        .get(i)
        .begin(
            serviceId,
            slot,
            () -> {
              ready.set(i);
              then.run();
            });
  }

  void taskChanged(String taskId) {
    Integer i = byAwaitedTask.remove(taskId);
    if (i != null) {
      ready.set(i);
    }
  }

  void advance(long nowNanos) {
    while (!pausing.isEmpty() && deadlineNanos() <= nowNanos) {
      ready.set(pausing.remove());
    }
    for (int i = ready.nextSetBit(0); i >= 0; i = ready.nextSetBit(i + 1)) {
      ready.clear(i);
      UpdateWorker worker = workers.get(i);
      worker.advance(nowNanos);
      Optional<String> awaited = worker.awaitedTask();
      if (worker.isIdle()) {
        idle.set(i);
      } else if (worker.deadlineNanos() != Long.MAX_VALUE) {
        pausing.add(i);
      } else if (awaited.isPresent()) {
        byAwaitedTask.put(awaited.get(), i);
      } else {
        ready.set(i);
      }
    }
  }
}
