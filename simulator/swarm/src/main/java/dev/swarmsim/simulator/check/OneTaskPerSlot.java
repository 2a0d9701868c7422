package dev.swarmsim.simulator.check;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.UpdateConfig;
import dev.swarmsim.scheduler.store.ObjectKind;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Checks that a slot, or a node of a global service, has at most one desired task. Services that
 * ever used start-first updates are exempt: those overlap two tasks by design, and a failed update
 * may leave both.
 */
final class OneTaskPerSlot extends StoreCheck {
  private final DesiredTasks places;
  private final TreeSet<String> excepted = new TreeSet<>();

  OneTaskPerSlot(SharedHistory shared, Consumer<Violation> violations) {
    super("one-task-per-slot", violations);
    this.places = shared.desiredTasks();
  }

  @Override
  public void committed(StoreCommit commit) {
    for (String serviceId : places.apply(commit)) {
      commit.store().get(ObjectKind.SERVICE, serviceId).ifPresent(found -> check(commit, found));
    }
  }

  private void check(StoreCommit commit, Service service) {
    if (startsFirst(service)) {
      excepted.add(service.getId());
    }
    if (excepted.contains(service.getId())) {
      return;
    }
    places
        .of(service.getId())
        .contested()
        .forEach((place, ids) ->
            report(
                commit,
                "service %s has %d competing desired tasks in %s: %s"
                    .formatted(
                        service.getSpec().getAnnotations().getName(),
                        ids.size(),
                        place,
                        String.join(", ", new TreeSet<>(ids)))));
  }

  private static boolean startsFirst(Service service) {
    return service.getSpec().getUpdate().getOrder() == UpdateConfig.Order.START_FIRST
        || service.getSpec().getRollback().getOrder() == UpdateConfig.Order.START_FIRST;
  }
}
