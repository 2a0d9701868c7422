package dev.swarmsim.scheduler.control;

import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Replicas;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.Locale;

/**
 * Limits the replicas of all services together. SwarmKit has no such limit; here the orchestrator
 * creates all tasks of a service in one step, so a mistyped count would block the whole process.
 */
final class ReplicaLimit {
  private static final long MAX_REPLICAS = 250_000;

  private ReplicaLimit() {}

  /** Rejects a new spec for the service with this id if the swarm would exceed the limit. */
  static void check(StoreView view, ServiceSpec spec, String id) {
    long elsewhere = view.replicas() - Replicas.of(view.get(ObjectKind.SERVICE, id));
    if (Replicas.of(spec) > Math.max(0, MAX_REPLICAS - elsewhere)) {
      throw ControlException.notSimulated(
          String.format(
              Locale.ROOT,
              "swarmsim simulates at most %,d replicas in a swarm; %s requests %,d and the other"
                  + " services have %,d",
              MAX_REPLICAS,
              spec.getAnnotations().getName(),
              Replicas.of(spec),
              elsewhere));
    }
  }
}
