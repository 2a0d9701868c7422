package dev.swarmsim.scheduler.orchestrator;

import dev.swarmsim.scheduler.model.RestartPolicy;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.TreeMap;

/**
 * Counts restarts per slot (per node for global services and jobs) where the restart policy limits
 * attempts. A new spec version resets the count.
 */
final class RestartHistory {
  private final TreeMap<String, TreeMap<Instance, Restarts>> byService = new TreeMap<>();

  /** Records a restart, given the replacement task. */
  void record(Service service, Task replacement, long createdNanos) {
    RestartPolicy policy = replacement.getSpec().getRestart();
    if (policy.getMaxAttempts() == 0) {
      return;
    }
    TreeMap<Instance, Restarts> instances =
        byService.computeIfAbsent(replacement.getServiceId(), _ -> new TreeMap<>());
    Instance instance = Instance.of(service, replacement);
    Restarts restarts = instances.get(instance);
    if (restarts == null || restarts.specVersion != replacement.getSpecVersion()) {
      restarts = new Restarts(replacement.getSpecVersion());
      instances.put(instance, restarts);
    }
    restarts.total++;
    if (policy.getWindow() != 0) {
      restarts.times.addLast(createdNanos);
    }
  }

  /**
   * Returns whether the restart policy allows another attempt. The window ends at the task's status
   * time; restarts before the window are discarded.
   */
  boolean hasAttemptLeft(Service service, Task task) {
    RestartPolicy policy = task.getSpec().getRestart();
    if (policy.getMaxAttempts() == 0) {
      return true;
    }
    TreeMap<Instance, Restarts> instances = byService.get(task.getServiceId());
    Restarts restarts = instances == null ? null : instances.get(Instance.of(service, task));
    if (restarts == null || restarts.specVersion != task.getSpecVersion()) {
      return true;
    }
    if (policy.getWindow() == 0) {
      return restarts.total < policy.getMaxAttempts();
    }
    long end = Tasks.statusNanos(task);
    restarts.times.removeIf(time -> time < end - policy.getWindow());
    long inWindow = restarts.times.stream().filter(time -> time < end).count();
    return inWindow < policy.getMaxAttempts();
  }

  void forget(String serviceId) {
    byService.remove(serviceId);
  }

  /**
   * Unit of restart counting: a slot for replicated modes, a node for global modes.
   *
   * @param slot 0 for global services and jobs
   * @param nodeId empty for replicated services and jobs
   */
  record Instance(long slot, String nodeId) implements Comparable<Instance> {
    static Instance of(Service service, Task task) {
      return Tasks.isPerNode(service)
          ? new Instance(0, task.getNodeId())
          : new Instance(task.getSlot(), "");
    }

    @Override
    public int compareTo(Instance other) {
      int bySlot = Long.compare(slot, other.slot);
      return bySlot != 0 ? bySlot : nodeId.compareTo(other.nodeId);
    }
  }

  private static final class Restarts {
    private final long specVersion;
    private final Deque<Long> times = new ArrayDeque<>();
    private int total;

    Restarts(long specVersion) {
      this.specVersion = specVersion;
    }
  }
}
