package dev.swarmsim.simulator.container.host;

import dev.swarmsim.simulator.engine.Container;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjIntConsumer;

/**
 * Counts the running task containers of a machine, or of a world. A condition such as {@code
 * running(web)} may be evaluated after every event, so it cannot visit each machine.
 */
public final class RunningTasks {
  /** Looked up only, never iterated. */
  private final Map<String, Integer> byService = new HashMap<>();

  private Optional<RunningTasks> sum = Optional.empty();
  private final Map<String, Integer> healthy = new HashMap<>();

  private final List<ObjIntConsumer<String>> listeners = new ArrayList<>();
  private int all;

  /** Returns the count without containers whose health check has not passed yet, or fails. */
  public int healthy(String service) {
    return healthy.getOrDefault(service, 0);
  }

  /** Adds a listener that receives a service's name and each change of {@link #healthy}. */
  public void listen(ObjIntConsumer<String> listener) {
    listeners.add(listener);
  }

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
      String service = container.task().getServiceAnnotations().getName();
      byService.merge(service, by, (a, b) -> a + b == 0 ? null : a + b);
      if (isReady(container)) {
        healthy.merge(service, by, (a, b) -> a + b == 0 ? null : a + b);
        listeners.forEach(listener -> listener.accept(service, by));
      }
      sum.ifPresent(total -> total.count(container, by));
    }
  }

  /** Returns whether a container runs, and passes its health check if it has one. */
  public static boolean isReady(Container container) {
    return container.state() == Container.State.RUNNING
        && (container.health() == Container.Health.NONE
            || container.health() == Container.Health.HEALTHY);
  }
}
