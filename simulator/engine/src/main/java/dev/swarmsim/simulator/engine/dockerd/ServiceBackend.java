package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.Lookup;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Lists, finds, creates, updates and removes services (moby, daemon/cluster/services.go). */
public final class ServiceBackend {
  private final ControlClient control;
  private final NetworkBackend networks;
  private final VirtualClock clock;

  ServiceBackend(ControlClient control, NetworkBackend networks, VirtualClock clock) {
    this.control = control;
    this.networks = networks;
    this.clock = clock;
  }

  /** A service with its numbers of running, desired and completed tasks. */
  public record Listed(Service service, ControlReply.ServiceCount count) {}

  public CompletableFuture<List<Service>> list() {
    return candidates(List.of());
  }

  /**
   * Returns the services among which {@link Lookup} finds these references; all if there are none.
   */
  public CompletableFuture<List<Service>> candidates(List<String> references) {
    return fetch(references).thenApply(ControlReply.Services::getServicesList);
  }

  public CompletableFuture<List<Listed>> list(ServiceFilter filter) {
    return fetch(List.of())
        .thenApply(all ->
            IntStream.range(0, all.getServicesCount())
                .filter(i -> filter.matches(all.getServices(i)))
                .mapToObj(i -> new Listed(all.getServices(i), count(all, i)))
                .toList());
  }

  private static ControlReply.ServiceCount count(ControlReply.Services all, int index) {
    return index < all.getCountsCount()
        ? all.getCounts(index)
        : ControlReply.ServiceCount.getDefaultInstance();
  }

  private CompletableFuture<ControlReply.Services> fetch(List<String> references) {
    return control
        .send(r -> r.getListServicesBuilder().addAllReferences(references))
        .thenApply(ControlReply::getServices);
  }

  /** Finds a service by id, name or id prefix. */
  public CompletableFuture<Service> find(String reference) {
    return candidates(List.of(reference)).thenApply(all -> Lookup.SERVICES.find(all, reference));
  }

  /** Returns the spec with a generated name if it has none. */
  public CompletableFuture<ServiceSpec> named(ServiceSpec spec) {
    if (!spec.getAnnotations().getName().isEmpty()) {
      return CompletableFuture.completedFuture(spec);
    }
    return list()
        .thenApply(services -> {
          var named = spec.toBuilder();
          named
              .getAnnotationsBuilder()
              .setName(ServiceNameGenerator.choose(services, clock.nowNanos()));
          return named.build();
        });
  }

  /**
   * Creates a service. The spec needs a name, and the full name or id of each network; see {@link
   * #named} and {@link NetworkBackend#resolve}.
   */
  public CompletableFuture<Service> create(ServiceSpec spec) {
    return networks
        .resolveIfLocal(StoredSpec.of(spec))
        .thenCompose(resolved -> control.send(r -> r.getCreateServiceBuilder().setSpec(resolved)))
        .thenApply(ControlReply::getService);
  }

  /** Replaces the spec, unless the service has changed since it was read. */
  public CompletableFuture<Void> update(Service service, ServiceSpec spec) {
    return update(service, service.getMeta().getVersion(), spec, false);
  }

  /**
   * Replaces the spec if the service is still at the given version.
   *
   * @param rollback whether to restore the previous spec instead
   */
  public CompletableFuture<Void> update(
      Service service, long version, ServiceSpec spec, boolean rollback) {
    var update =
        ControlRequest.UpdateService.newBuilder()
            .setId(service.getId())
            .setVersion(version)
            .setRollback(rollback);
    return networks
        .resolveIfLocal(StoredSpec.of(spec))
        .thenCompose(resolved -> control.write(r -> r.setUpdateService(update.setSpec(resolved))));
  }

  /** Swaps the spec of a service with its previous one. */
  public CompletableFuture<Void> rollback(Service service) {
    return update(service, service.getMeta().getVersion(), service.getSpec(), true);
  }

  public CompletableFuture<Void> remove(String reference) {
    return find(reference).thenCompose(this::remove);
  }

  public CompletableFuture<Void> remove(Service service) {
    return control.write(r -> r.getRemoveServiceBuilder().setId(service.getId()));
  }
}
