package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.model.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Runs the filters for one task in Docker's order and records the nodes that they reject. */
final class Pipeline {
  private static final List<Filter> FILTERS =
      List.of(
          new ReadyFilter(),
          new ResourceFilter(),
          new PluginFilter(),
          new ConstraintFilter(),
          new PlatformFilter(),
          new HostPortFilter(),
          new MaxReplicasFilter());

  private final List<Check> checks = new ArrayList<>(FILTERS.size());

  Pipeline(Task task) {
    for (Filter filter : FILTERS) {
      filter.forTask(task).ifPresent(test -> checks.add(new Check(filter, test)));
    }
  }

  /** Returns whether the node passes all filters. A passing node clears the recorded rejections. */
  boolean passes(NodeInfo info) {
    for (Check check : checks) {
      if (!check.test.test(info)) {
        check.refused.add(info.id());
        return false;
      }
    }
    for (Check check : checks) {
      check.refused.clear();
    }
    return true;
  }

  /** Returns all filters that the node fails, without recording them. */
  List<Filter> failedFilters(NodeInfo info) {
    return checks.stream()
        .filter(check -> !check.test.test(info))
        .map(check -> check.filter)
        .toList();
  }

  /** Returns the rejections since the last node that passed. */
  Explanation explain() {
    return new Explanation(
        checks.stream()
            .filter(check -> !check.refused.isEmpty())
            .map(check -> check.refusal())
            .toList());
  }

  private static final class Check {
    private final Filter filter;
    private final Predicate<NodeInfo> test;
    private final List<String> refused = new ArrayList<>();

    Check(Filter filter, Predicate<NodeInfo> test) {
      this.filter = filter;
      this.test = test;
    }

    Explanation.Refusal refusal() {
      return new Explanation.Refusal(filter.name(), refused, filter.explain(refused.size()));
    }
  }
}
