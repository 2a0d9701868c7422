package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachmentConfig;
import dev.swarmsim.scheduler.model.NetworkSpec;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.EngineNetworks;
import dev.swarmsim.simulator.engine.Lookup;
import dev.swarmsim.simulator.engine.NetworkInfo;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Lists, finds and prunes networks, and resolves the networks of a service. */
public final class NetworkBackend {
  private final EngineNetworks networks;
  private final ControlClient control;
  private final VirtualClock clock;

  NetworkBackend(EngineNetworks networks, ControlClient control, VirtualClock clock) {
    this.networks = networks;
    this.control = control;
    this.clock = clock;
  }

  public CompletableFuture<List<NetworkInfo>> list(NetworkFilter filter) {
    return networks
        .list()
        .thenApply(all ->
            all.stream()
                .filter(filter::matches)
                .filter(network ->
                    !network.swarm()
                        || networks.hasInstance(network.id())
                        || filter.matchesAtManagers(network))
                .toList());
  }

  /**
   * Returns the networks that the managers store, including their copies of the predefined ones.
   */
  public CompletableFuture<List<Network>> listInSwarm() {
    return candidatesInSwarm(List.of());
  }

  /**
   * Returns the swarm networks among which {@link Lookup} finds these references; all if there are
   * none.
   */
  public CompletableFuture<List<Network>> candidatesInSwarm(List<String> references) {
    return control
        .send(r -> r.getListNetworksBuilder().addAllReferences(references))
        .thenApply(reply -> reply.getNetworks().getNetworksList());
  }

  /**
   * Finds a network by id, name or id prefix. Errors of the managers count as no match.
   *
   * @param scope {@code swarm}, {@code local}, or empty to search both
   * @param verbose whether to include the services on the network
   */
  public CompletableFuture<NetworkInfo> find(String reference, String scope, boolean verbose) {
    return switch (scope) {
      case "swarm" ->
          candidatesInSwarm(List.of(reference))
              .exceptionally(_ -> List.of())
              .thenApply(all -> Lookup.SWARM_NETWORKS.find(all, reference))
              .thenApply(network -> new NetworkInfo(network, true, Optional.empty()));
      case "" -> networks.find(reference, verbose);
      default ->
          list(new NetworkFilter(Filters.NONE.with("scope", scope)))
              .thenApply(inScope -> Lookup.NETWORKS.find(inScope, reference));
    };
  }

  /** Creates a network whose name the caller has found to be free, and returns its id. */
  public CompletableFuture<String> createMissing(NetworkSpec spec) {
    return spec.getDriver().getName().equals("overlay")
        ? control
            .send(r -> r.getCreateNetworkBuilder().setSpec(spec))
            .thenApply(reply -> reply.getNetwork().getId())
        : networks.create(spec, false);
  }

  /** Removes the unused networks that match, and returns their names. */
  public CompletableFuture<List<String>> prune(Filters filters) {
    var filter = new PruneFilter(filters, clock, "label", "label!", "until");
    return networks.prune(network ->
        filter.matches(
            network.network().getSpec().getAnnotations().getLabelsMap(), network.createdAtNanos()));
  }

  /**
   * Replaces the network references of a service by ids (moby, {@code populateNetworkID}).
   * Predefined networks go by name, because their ids differ between nodes. Other local networks
   * are rejected.
   */
  public CompletableFuture<ServiceSpec> resolve(ServiceSpec spec) {
    return resolveWith(spec, networks::local);
  }

  /**
   * Like {@link #resolve}, but searches the swarm scope only, as {@code docker service create}
   * does.
   */
  public CompletableFuture<ServiceSpec> resolveInSwarm(ServiceSpec spec) {
    return resolveWith(spec, List::of);
  }

  private CompletableFuture<ServiceSpec> resolveWith(
      ServiceSpec spec, Supplier<List<NetworkInfo>> local) {
    if (Networks.targets(spec).contains("none")) {
      throw new EngineException(
          404, "could not find the corresponding predefined swarm network: network none not found");
    }
    if (customTargets(spec).findAny().isEmpty()) {
      return CompletableFuture.completedFuture(spec);
    }
    return candidatesInSwarm(customTargets(spec).toList())
        .thenApply(inSwarm -> {
          var resolved = spec.toBuilder();
          for (var attachment : resolved.getTaskBuilder().getNetworksBuilderList()) {
            attachment.setTarget(target(inSwarm, local, attachment.getTarget()));
          }
          return resolved.build();
        });
  }

  /** Resolves a spec only if it names a local network, which the managers do not know. */
  CompletableFuture<ServiceSpec> resolveIfLocal(ServiceSpec spec) {
    boolean local = customTargets(spec).anyMatch(networks::hasLocal);
    return local ? resolve(spec) : CompletableFuture.completedFuture(spec);
  }

  private static Stream<String> customTargets(ServiceSpec spec) {
    return spec.getTask().getNetworksList().stream()
        .map(NetworkAttachmentConfig::getTarget)
        .filter(target -> !EngineNetworks.PREDEFINED.contains(target));
  }

  private static String target(
      List<Network> inSwarm, Supplier<List<NetworkInfo>> local, String reference) {
    if (EngineNetworks.PREDEFINED.contains(reference)) {
      return reference;
    }
    return Lookup.SWARM_NETWORKS
        .search(inSwarm, reference)
        .map(Network::getId)
        .orElseGet(() -> localTarget(local.get(), reference));
  }

  private static String localTarget(List<NetworkInfo> local, String reference) {
    String name = Lookup.NETWORKS.find(local, reference).name();
    if (!EngineNetworks.PREDEFINED.contains(name)) {
      throw DaemonErrors.forbidden(
          "The network "
              + name
              + " cannot be used with services. Only networks scoped to the swarm can be used,"
              + " such as those created with the overlay driver.");
    }
    return name;
  }
}
