package dev.swarmsim.simulator.run;

import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.scenario.ClusterPlan;
import dev.swarmsim.simulator.scenario.expression.Condition;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Collects the names of all services that ever existed. A condition counts 0 tasks for any other
 * name, so with a misspelt one it holds without examining anything.
 */
public final class ServiceNames implements Observer {
  private final Set<String> existed = new TreeSet<>();

  /** Starts with the services of an imported swarm, which no commit creates. */
  public ServiceNames(ClusterPlan cluster) {
    cluster.imported().ifPresent(swarm -> existed.addAll(swarm.serviceNames()));
  }

  @Override
  public void committed(StoreCommit commit) {
    for (StoreEvent<?> event : commit.events()) {
      if (event.kind() == ObjectKind.SERVICE) {
        event.as(ObjectKind.SERVICE).after().map(ObjectKind.SERVICE::name).ifPresent(existed::add);
      }
    }
  }

  /** Describes the first service of a condition that never existed, if any. */
  public Optional<String> missingIn(Condition condition) {
    return condition.services().stream()
        .filter(name -> !existed.contains(name))
        .findFirst()
        .map(name -> "%s: there never was a service \"%s\"".formatted(condition.text(), name));
  }
}
