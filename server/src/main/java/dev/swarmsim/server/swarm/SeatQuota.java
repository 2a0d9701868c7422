package dev.swarmsim.server.swarm;

import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.swarm.SwarmCluster;
import java.util.List;
import java.util.Optional;

/** Limits the services and replicas that a student can create in the swarm of a seat. */
public final class SeatQuota {
  private static final int MAX_REPLICAS = 200;
  private static final int MAX_SERVICES = 30;

  private SeatQuota() {}

  /** Returns why a control request exceeds the limits for services and replicas, if it does. */
  private static Optional<String> rejection(ControlRequest request, StoreView store) {
    if (!request.hasCreateService() && !request.hasUpdateService()) {
      return Optional.empty();
    }
    List<Service> services = store.all(ObjectKind.SERVICE);
    if (request.hasCreateService() && services.size() >= MAX_SERVICES) {
      return Optional.of("a seat has at most " + MAX_SERVICES + " services; remove one first");
    }
    int nodes = store.all(ObjectKind.NODE).size();
    long requested =
        replicas(
            request.hasCreateService()
                ? request.getCreateService().getSpec()
                : request.getUpdateService().getSpec(),
            nodes);
    long elsewhere =
        services.stream()
            .filter(service -> !service.getId().equals(request.getUpdateService().getId()))
            .mapToLong(service -> replicas(service.getSpec(), nodes))
            .sum();
    return requested > Math.max(0, MAX_REPLICAS - elsewhere)
        ? Optional.of(
            "a seat has at most %d replicas; this service requests %d and the other services have %d"
                .formatted(MAX_REPLICAS, requested, elsewhere))
        : Optional.empty();
  }

  private static long replicas(ServiceSpec spec, int nodes) {
    return switch (spec.getModeCase()) {
      case REPLICATED -> spec.getReplicated().getReplicas();
      // Completed tasks of a job stay in the store.
      case REPLICATED_JOB -> spec.getReplicatedJob().getTotalCompletions();
      case GLOBAL, GLOBAL_JOB -> nodes;
      case MODE_NOT_SET -> 1;
    };
  }

  /** Limits the control requests of all Engines of a swarm. A replay needs the same limit. */
  public static void applyTo(WorldStage stage) {
    SwarmCluster.of(stage.cluster()).world().limitRequests(SeatQuota::rejection);
  }
}
