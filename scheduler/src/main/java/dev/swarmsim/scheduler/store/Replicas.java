package dev.swarmsim.scheduler.store;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import java.util.Optional;

/** Counts the replicas that services request, for {@link StoreView#replicas}. */
public final class Replicas {
  private Replicas() {}

  /** Returns the number of concurrent tasks; 0 for global modes, which the nodes limit. */
  public static long of(ServiceSpec spec) {
    return switch (spec.getModeCase()) {
      case REPLICATED -> spec.getReplicated().getReplicas();
      case REPLICATED_JOB ->
          Math.min(
              spec.getReplicatedJob().getMaxConcurrent(),
              spec.getReplicatedJob().getTotalCompletions());
      case GLOBAL, GLOBAL_JOB, MODE_NOT_SET -> 0;
    };
  }

  /** Returns the replicas of a service; 0 if there is none. */
  public static long of(Optional<Service> service) {
    return service.isPresent() ? of(service.get().getSpec()) : 0;
  }
}
