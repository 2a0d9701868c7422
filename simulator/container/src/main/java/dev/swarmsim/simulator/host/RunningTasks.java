package dev.swarmsim.simulator.host;

import dev.swarmsim.simulator.engine.Container;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Counts the running task containers of a machine, or of a world. A condition such as {@code
 * running(web)} may be evaluated after every event, so it cannot visit each machine.
 */
public final class RunningTasks {
  /** Looked up only, never iterated. */
  private final Map<String, Integer> byService = new HashMap<>();

  private Optional<RunningTasks> sum = Optional.empty();
  private int all;

  /** Also counts all later changes in {@code total}. */
  public void addTo(RunningTasks total) {
    sum = Optional.of(total);
  }

  /** Returns the count for the named service, or for all services. */
  public int of(Optional<String> service) {
    return service.isPresent() ? byService.getOrDefault(service.get(), 0) : all;
  }

  void count(Container container, int by) {
    if (container.state() == Container.State.RUNNING) {
      all += by;
      byService.merge(
          container.task().getServiceAnnotations().getName(),
          by,
          (a, b) -> a + b == 0 ? null : a + b);
      sum.ifPresent(total -> total.count(container, by));
    }
  }
}
