package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.model.Task;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/**
 * Fast path that places single tasks without ranking all nodes each time.
 *
 * <p>A service with few tasks gets the least loaded node that has none of them. A service with many
 * tasks or recent failures gets its own ranking, which is reused for consecutive tasks.
 */
final class SingleTaskPlacement {
  /** Number of active tasks at which a service gets its own ranking. */
  private static final int MANY_TASKS = 64;

  private final NodeSet nodeSet;

  /** Ranking by total task count; built lazily. */
  private Optional<LoadLevels> byTotal = Optional.empty();

  /** Ranking for the service and spec version of the last task; built lazily. */
  private Optional<OwnRanking> own = Optional.empty();

  private record OwnRanking(String serviceId, long specVersion, LoadLevels levels) {
    boolean isFor(Task task) {
      return serviceId.equals(task.getServiceId()) && specVersion == task.getSpecVersion();
    }
  }

  SingleTaskPlacement(NodeSet nodeSet) {
    this.nodeSet = nodeSet;
  }

  /**
   * Returns the best node for the task.
   *
   * @param pipeline set up for the task
   * @param failures recent failures by node id; empty if there are none
   * @return empty if no node passes
   */
  Optional<NodeUsage> best(
      Task task, FilterPipeline pipeline, Optional<ToIntFunction<String>> failures) {
    if (nodeSet.activeTasksOf(task.getServiceId()) < MANY_TASKS && failures.isEmpty()) {
      Predicate<NodeUsage> free = info -> info.activeTasksOf(task.getServiceId()) == 0;
      int found = byTotal().first(free.and(pipeline::passes));
      if (found >= 0) {
        return Optional.of(nodeSet.nodes().get(found));
      }
    }
    int found = ranking(task, failures.orElse(_ -> 0)).first(pipeline::passes);
    return found < 0 ? Optional.empty() : Optional.of(nodeSet.nodes().get(found));
  }

  /** Adds a placement to its node's usage and updates the rankings. */
  void charge(Placed placed) {
    NodeUsage info = placed.info();
    if (own.isPresent() && !own.get().isFor(placed.task())) {
      own = Optional.empty();
    }
    long total = info.activeTasks();
    long rank = own.map(ranking -> ranking.levels().load(info)).orElse(0L);
    nodeSet.charge(placed);
    byTotal.ifPresent(levels -> levels.moved(info, total));
    own.ifPresent(ranking -> ranking.levels().moved(info, rank));
  }

  private LoadLevels byTotal() {
    if (byTotal.isEmpty()) {
      byTotal = Optional.of(new LoadLevels(nodeSet.nodes(), NodeUsage::activeTasks));
    }
    return byTotal.get();
  }

  private LoadLevels ranking(Task task, ToIntFunction<String> failures) {
    if (own.isEmpty() || !own.get().isFor(task)) {
      String serviceId = task.getServiceId();
      // Room for 32,767 failures and 16 million tasks on one node.
      ToLongFunction<NodeUsage> load =
          info ->
              ((long) Rank.decisive(failures.applyAsInt(info.id())) << 48)
                  | ((long) info.activeTasksOf(serviceId) << 24)
                  | info.activeTasks();
      own =
          Optional.of(
              new OwnRanking(
                  serviceId, task.getSpecVersion(), new LoadLevels(nodeSet.nodes(), load)));
    }
    return own.get().levels();
  }
}
