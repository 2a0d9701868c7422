package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.model.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Runs the filters for one task in Docker's order and records the nodes that they reject. */
final class FilterPipeline {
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

  FilterPipeline(Task task) {
    for (Filter filter : FILTERS) {
      filter.forTask(task).ifPresent(test -> checks.add(new Check(filter, test)));
    }
  }

  /** Returns whether the node passes all filters. A passing node clears the recorded rejections. */
  boolean passes(NodeUsage info) {
    for (Check check : checks) {
      if (!check.test.test(info)) {
        check.rejected.add(info.id());
        return false;
      }
    }
    for (Check check : checks) {
      check.rejected.clear();
    }
    return true;
  }

  /** Returns all filters that the node fails, without recording them. */
  List<Filter> failedFilters(NodeUsage info) {
    return checks.stream()
        .filter(check -> !check.test.test(info))
        .map(check -> check.filter)
        .toList();
  }

  /** Returns the rejections since the last node that passed. */
  FilterRejections explain() {
    return new FilterRejections(
        checks.stream()
            .filter(check -> !check.rejected.isEmpty())
            .map(check -> check.rejection())
            .toList());
  }

  private static final class Check {
    private final Filter filter;
    private final Predicate<NodeUsage> test;
    private final List<String> rejected = new ArrayList<>();

    Check(Filter filter, Predicate<NodeUsage> test) {
      this.filter = filter;
      this.test = test;
    }

    FilterRejections.Rejection rejection() {
      return new FilterRejections.Rejection(
          filter.name(), rejected, filter.explain(rejected.size()));
    }
  }
}
