package dev.swarmsim.simulator.advice.swarm.maintenance;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.placement.NodeUsage;
import dev.swarmsim.scheduler.placement.RecentFailures;
import dev.swarmsim.scheduler.placement.Scheduler;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Predicts with the scheduler how much a forced update would even out a service's tasks. */
final class SpreadModel {
  /**
   * The decrease in the sum of the squared task counts of all nodes, which is lowest when the
   * counts are even. As in the scheduler's ranking, the service's own tasks come first.
   */
  record Gain(long service, long total) {
    static final Comparator<Gain> ORDER =
        Comparator.comparingLong(Gain::service).thenComparingLong(Gain::total);

    boolean isPositive() {
      return ORDER.compare(this, new Gain(0, 0)) > 0;
    }
  }

  private SpreadModel() {}

  /** Returns the gain if the tasks are replaced one by one. */
  static Gain predict(SwarmState state, Service service) {
    Map<String, NodeUsage> usages = usages(state);
    for (Task task :
        state.running(service).stream().sorted(Comparator.comparingLong(Task::getSlot)).toList()) {
      usages.get(task.getNodeId()).remove(task);
      var scheduler = new Scheduler(List.copyOf(usages.values()), new RecentFailures(), 0);
      if (scheduler.place(List.of(SwarmState.replacement(service, task))).placements().isEmpty()) {
        return new Gain(0, 0);
      }
    }
    return gain(usages(state), usages, service);
  }

  /** Returns the gain between two states. */
  static Gain measure(SwarmState before, SwarmState after, Service service) {
    return gain(usages(before), usages(after), service);
  }

  private static Gain gain(
      Map<String, NodeUsage> before, Map<String, NodeUsage> after, Service service) {
    Function<NodeUsage, Integer> own = usage -> usage.activeTasksOf(service.getId());
    return new Gain(
        squares(before, own) - squares(after, own),
        squares(before, NodeUsage::activeTasks) - squares(after, NodeUsage::activeTasks));
  }

  private static long squares(Map<String, NodeUsage> usages, Function<NodeUsage, Integer> tasks) {
    return usages.values().stream().mapToLong(tasks::apply).map(count -> count * count).sum();
  }

  private static Map<String, NodeUsage> usages(SwarmState state) {
    var usages = new TreeMap<String, NodeUsage>();
    state.nodes().forEach(node -> usages.put(node.getId(), state.usage(node)));
    return usages;
  }
}
