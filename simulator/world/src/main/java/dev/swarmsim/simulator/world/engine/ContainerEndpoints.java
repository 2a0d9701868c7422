package dev.swarmsim.simulator.world.engine;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.model.Endpoint;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerPlan;
import dev.swarmsim.simulator.engine.ContainerRefusals;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.NetworkInfo;
import dev.swarmsim.simulator.host.AddressAllocator;
import dev.swarmsim.simulator.host.StandaloneContainer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Assigns networks, addresses and host ports to standalone containers. */
final class ContainerEndpoints {
  private static final String SHARED = "container:";

  private final EngineHost host;
  private final NodeNetworks networks;
  private final NodeVolumes volumes;

  ContainerEndpoints(EngineHost host, NodeNetworks networks, NodeVolumes volumes) {
    this.host = host;
    this.networks = networks;
    this.volumes = volumes;
  }

  // ---- Create

  /** Resolves the networks of a plan and creates its volumes, naming the anonymous ones. */
  CompletableFuture<ContainerPlan> planned(ContainerPlan plan) {
    Task.Builder task = plan.task().toBuilder();
    for (Mount.Builder mount : task.getSpecBuilder().getContainerBuilder().getMountsBuilderList()) {
      if (mount.getType() == Mount.Type.VOLUME) {
        mount.setSource(volume(mount.getSource(), mount.getVolume()));
      }
    }
    CompletableFuture<Task.Builder> found = CompletableFuture.completedFuture(task);
    for (String name : plan.networkNames()) {
      if (!name.startsWith(SHARED)) {
        found =
            found.thenCombine(
                network(name),
                (made, network) -> made.addNetworks(attachment(network, endpoint(plan, name))));
      }
    }
    return found.thenApply(
        made ->
            new ContainerPlan(
                plan.name(),
                made.build(),
                plan.networks(),
                plan.restart(),
                plan.autoRemove(),
                plan.config(),
                plan.host()));
  }

  private String volume(String name, Mount.VolumeOptions options) {
    return volumes
        .create(
            name,
            options.getDriver().getName(),
            options.getLabelsMap(),
            options.getDriver().getOptionsMap())
        .name();
  }

  private static Map<?, ?> endpoint(ContainerPlan plan, String network) {
    return plan.networks().get(network) instanceof Map<?, ?> map ? map : Map.of();
  }

  private CompletableFuture<NetworkInfo> network(String reference) {
    String name = reference.isEmpty() || reference.equals("default") ? "bridge" : reference;
    return networks.identify(name);
  }

  private static NetworkAttachment attachment(NetworkInfo network, Map<?, ?> endpoint) {
    var attachment = NetworkAttachment.newBuilder().setNetwork(network.network());
    if (endpoint.get("Aliases") instanceof List<?> aliases) {
      aliases.forEach(alias -> attachment.addAliases(String.valueOf(alias)));
    }
    if (endpoint.get("IPAMConfig") instanceof Map<?, ?> ipam
        && ipam.get("IPv4Address") instanceof String requested
        && !requested.isEmpty()) {
      // A requested address has no prefix length until it is allocated.
      attachment.addAddresses(requested);
    }
    return attachment.build();
  }

  // ---- Start

  /**
   * Allocates the addresses and host ports of a container.
   *
   * @throws EngineException if one of them is unavailable
   */
  void take(StandaloneContainer own) {
    Container container = own.container();
    Task.Builder task = container.task().toBuilder();
    task.getNetworksList().forEach(attachment -> requireAttachable(attachment.getNetwork()));
    for (NetworkAttachment.Builder attachment : task.getNetworksBuilderList()) {
      String address = address(attachment.build(), container);
      attachment.clearAddresses();
      if (!address.isEmpty()) {
        attachment.addAddresses(address);
      }
    }
    task.setEndpoint(ports(container));
    own.edit(known -> known.with(task.build()));
  }

  /** Rejects a swarm network that is not attachable. Docker checks at start, not at create. */
  private void requireAttachable(Network network) {
    if (!isLocal(network) && !network.getSpec().getAttachable()) {
      throw ContainerRefusals.notAttachable(network.getSpec().getAnnotations().getName());
    }
  }

  private String address(NetworkAttachment attachment, Container container) {
    String before = attachment.getAddressesCount() == 0 ? "" : attachment.getAddresses(0);
    String requested =
        before.contains("/") ? staticAddress(container, attachment.getNetwork()) : before;
    return freeAddress(attachment.getNetwork(), requested)
        .orElseThrow(
            () ->
                ContainerRefusals.noAddress(
                    attachment.getNetwork().getSpec().getAnnotations().getName()));
  }

  private Optional<String> freeAddress(Network network, String requested) {
    if (requested.isEmpty() && network.getId().equals(host.networks().defaultBridge().getId())) {
      return host.containers().freeBridgeAddress(network.getId());
    }
    List<Set<String>> taken =
        (isLocal(network) ? Stream.of(host.containers()) : host.containersEverywhere())
            .flatMap(containers -> containers.addressesOn(network.getId()))
            .toList();
    return AddressAllocator.next(
        network,
        address -> taken.stream().anyMatch(addresses -> addresses.contains(address)),
        requested,
        Networks.OVERLAY.equals(network.getDriverState().getName()));
  }

  private boolean isLocal(Network network) {
    return host.networks().own().stream().anyMatch(own -> own.getId().equals(network.getId()));
  }

  private Endpoint ports(Container container) {
    Endpoint requested = container.own().orElseThrow().task().getEndpoint();
    return requested.toBuilder()
        .addAllPorts(
            host.containers()
                .hostPorts()
                .allocateAll(container, requested.getSpec().getPortsList()))
        .build();
  }

  /** Returns the static address ({@code --ip}) that a container was created with, or "". */
  private static String staticAddress(Container container, Network network) {
    return container.own().orElseThrow().task().getNetworksList().stream()
        .filter(planned -> planned.getNetwork().getId().equals(network.getId()))
        .flatMap(planned -> planned.getAddressesList().stream())
        .findFirst()
        .orElse("");
  }

  // ---- Connect and disconnect

  CompletableFuture<Void> connect(
      String network, StandaloneContainer own, Map<String, Object> endpoint) {
    return network(network)
        .thenAccept(
            found -> {
              requireAttachable(found.network());
              if (on(own, found).isPresent()) {
                throw ContainerRefusals.onNetwork(own.container().name(), found.name());
              }
              NetworkAttachment.Builder attachment = attachment(found, endpoint).toBuilder();
              if (own.lifecycle().isActive()) {
                String address = address(attachment.build(), own.container());
                attachment.clearAddresses().addAddresses(address);
              }
              own.edit(
                  known -> known.with(known.task().toBuilder().addNetworks(attachment).build()));
              if (own.container().state().alive()) {
                host.attached(own.container());
                publish("connect", found, own);
              }
            });
  }

  CompletableFuture<Void> disconnect(String network, StandaloneContainer own) {
    return networks
        .identify(network)
        .thenAccept(
            found -> {
              NetworkAttachment attachment =
                  on(own, found)
                      .orElseThrow(
                          () -> ContainerRefusals.notOnNetwork(own.container().id(), found.name()));
              Task.Builder task = own.container().task().toBuilder();
              task.removeNetworks(task.getNetworksList().indexOf(attachment));
              own.edit(known -> known.with(task.build()));
              publish("disconnect", found, own);
            });
  }

  private static Optional<NetworkAttachment> on(StandaloneContainer own, NetworkInfo network) {
    return own.container().task().getNetworksList().stream()
        .filter(attachment -> attachment.getNetwork().getId().equals(network.id()))
        .findFirst();
  }

  private void publish(String action, NetworkInfo network, StandaloneContainer own) {
    var attributes = new TreeMap<String, String>();
    attributes.put("container", own.container().id());
    attributes.put("name", network.name());
    attributes.put("type", network.driver());
    host.events().publish("local", "network", action, network.id(), attributes);
  }
}
