package dev.swarmsim.simulator.container.local;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.mesh.Dns;
import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.scheduler.model.IpamConfig;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.NetworkSpec;
import dev.swarmsim.simulator.container.host.AddressAllocator;
import dev.swarmsim.simulator.container.host.LocalNetworks;
import dev.swarmsim.simulator.container.host.NetworkRules;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.EngineNetworks;
import dev.swarmsim.simulator.engine.Lookup;
import dev.swarmsim.simulator.engine.NetworkInfo;
import dev.swarmsim.simulator.engine.NetworkRequest;
import dev.swarmsim.simulator.scenario.InstalledPlugin;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/** The Engine's network operations: local networks and, on a manager, swarm networks. */
public final class NodeNetworks implements EngineNetworks {
  /** Timeout of the search for an unknown driver plugin. */
  private static final long DRIVER_SEARCH_NANOS = TimeUnit.SECONDS.toNanos(15);

  private static final int NOT_FOUND = 404;

  private final EngineHost host;
  private final Function<ControlRequest, CompletableFuture<ControlReply>> swarm;

  public NodeNetworks(
      EngineHost host, Function<ControlRequest, CompletableFuture<ControlReply>> swarm) {
    this.host = host;
    this.swarm = swarm;
  }

  private LocalNetworks onMachine() {
    return host.networks();
  }

  // ---- List and inspect

  @Override
  public CompletableFuture<List<NetworkInfo>> list() {
    return ofSwarm(List.of())
        .thenApply(all -> merged(all, overlay -> here(overlay, false), this::here));
  }

  @Override
  public List<NetworkInfo> local() {
    return onMachine().own().stream().map(this::here).toList();
  }

  @Override
  public boolean hasLocal(String name) {
    return onMachine().has(name);
  }

  @Override
  public boolean hasInstance(String id) {
    return onMachine().overlay(id).isPresent();
  }

  /**
   * Lists the swarm's networks, or none if the request to the managers fails.
   *
   * @param references narrow the list to the networks that they may name; empty for all
   */
  private CompletableFuture<List<Network>> ofSwarm(List<String> references) {
    if (!host.managerRuns()) {
      return CompletableFuture.completedFuture(List.of());
    }
    return swarm
        .apply(
            ControlRequest.newBuilder()
                .setListNetworks(
                    ControlRequest.ListNetworks.newBuilder().addAllReferences(references))
                .build())
        .handle((reply, failure) ->
            failure == null ? reply.getNetworks().getNetworksList() : List.<Network>of())
        .thenApply(all -> all.stream().filter(network -> !Networks.isPredefined(network)).toList());
  }

  /** Merges the swarm's networks with this node's overlays and local networks. */
  private List<NetworkInfo> merged(
      List<Network> ofSwarm,
      Function<LocalNetworks.Overlay, NetworkInfo> describeOverlay,
      Function<Network, NetworkInfo> describeLocal) {
    var all = new LinkedHashMap<String, NetworkInfo>();
    for (Network network : ofSwarm) {
      all.put(network.getId(), new NetworkInfo(network, true, Optional.empty()));
    }
    for (LocalNetworks.Overlay overlay : onMachine().overlays()) {
      all.computeIfAbsent(overlay.network().getId(), _ -> describeOverlay.apply(overlay));
    }
    onMachine().own().forEach(own -> all.put(own.getId(), describeLocal.apply(own)));
    return List.copyOf(all.values());
  }

  /** Lists the networks that a reference may name, without reading their containers. */
  private CompletableFuture<List<NetworkInfo>> candidates(String reference) {
    return ofSwarm(List.of(reference))
        .thenApply(all ->
            merged(
                all,
                overlay -> new NetworkInfo(overlay.network(), true, Optional.empty()),
                own -> new NetworkInfo(own, false, Optional.empty())));
  }

  /** Like {@link #find}, but without the network's state on this node. */
  CompletableFuture<NetworkInfo> identify(String reference) {
    return candidates(reference)
        .thenApply(all -> {
          NetworkInfo found = Lookup.NETWORKS.find(all, reference);
          return onMachine()
              .overlay(found.id())
              .map(here -> new NetworkInfo(here.network(), true, Optional.empty()))
              .orElse(found);
        });
  }

  @Override
  public CompletableFuture<NetworkInfo> find(String reference, boolean verbose) {
    return identify(reference)
        .thenApply(found ->
            onMachine()
                .overlay(found.id())
                .map(overlay -> here(overlay, verbose))
                .orElseGet(
                    () -> found.swarm() ? withStandaloneContainers(found) : here(found.network())));
  }

  /** Adds the local endpoints to an overlay that no task on this node uses. */
  private NetworkInfo withStandaloneContainers(NetworkInfo found) {
    List<NetworkInfo.Attachment> attachments = attached(found.id(), "");
    if (attachments.isEmpty() || !found.driver().equals(Networks.OVERLAY)) {
      return found;
    }
    long created = found.network().getMeta().getCreatedAt();
    return new NetworkInfo(
        found.network(),
        true,
        Optional.of(
            new NetworkInfo.Presence(created, attachments, host.peersOn(found.id()), List.of())));
  }

  private NetworkInfo here(Network own) {
    var attachments = new ArrayList<>(attached(own.getId(), ""));
    if (own.getSpec().getAnnotations().getName().equals(LocalNetworks.GATEWAY_BRIDGE)
        && onMachine().overlays().stream().anyMatch(known -> Networks.isIngress(known.network()))) {
      attachments.add(sandboxOfIngress(own));
    }
    return new NetworkInfo(
        own,
        false,
        Optional.of(
            new NetworkInfo.Presence(
                own.getMeta().getCreatedAt(), attachments, List.of(), List.of())));
  }

  /** Returns the ingress sandbox's endpoint, which has the first address on the gateway bridge. */
  private static NetworkInfo.Attachment sandboxOfIngress(Network bridge) {
    return new NetworkInfo.Attachment(
        "ingress-sbox",
        "gateway_ingress-sbox",
        AddressAllocator.next(bridge, false, _ -> false, "").orElse(""));
  }

  /**
   * Returns the endpoints of this node's running containers on a network.
   *
   * @param prefix the prefix length to append to task addresses
   */
  private List<NetworkInfo.Attachment> attached(String networkId, String prefix) {
    var attachments = new ArrayList<NetworkInfo.Attachment>();
    for (Container container : host.containers().all()) {
      String address = Dns.address(container.task(), networkId);
      if (container.state().alive() && (container.isOwn() || !address.isEmpty())) {
        for (NetworkAttachment at : container.task().getNetworksList()) {
          if (at.getNetwork().getId().equals(networkId)) {
            attachments.add(
                new NetworkInfo.Attachment(
                    container.id(),
                    container.name(),
                    container.isOwn() || prefix.isEmpty()
                        ? at.getAddressesList().stream().findFirst().orElse("")
                        : address + prefix));
          }
        }
      }
    }
    return attachments;
  }

  private NetworkInfo here(LocalNetworks.Overlay overlay, boolean verbose) {
    Network network = overlay.network();
    var attachments = new ArrayList<>(attached(network.getId(), prefix(overlay.balancer())));
    String name = network.getSpec().getAnnotations().getName();
    attachments.add(
        new NetworkInfo.Attachment(
            Networks.isIngress(network) ? "ingress-sbox" : "lb-" + name,
            name + "-endpoint",
            overlay.balancer()));
    return new NetworkInfo(
        network,
        true,
        Optional.of(
            new NetworkInfo.Presence(
                overlay.createdAtNanos(),
                attachments,
                host.peersOn(network.getId()),
                verbose ? services(network.getId()) : List.of())));
  }

  private static String prefix(String address) {
    int slash = address.indexOf('/');
    return slash < 0 ? "" : address.substring(slash);
  }

  private List<NetworkInfo.ServiceOnNetwork> services(String networkId) {
    var services = new TreeMap<String, NetworkInfo.ServiceOnNetwork>();
    for (KnownTask known : host.knownTasks()) {
      String address = Dns.address(known.task(), networkId);
      if (!address.isEmpty()) {
        String name = known.task().getServiceAnnotations().getName();
        var tasks = new ArrayList<NetworkInfo.Backend>();
        Optional.ofNullable(services.get(name)).ifPresent(before -> tasks.addAll(before.tasks()));
        tasks.add(
            new NetworkInfo.Backend(Dns.containerName(known.task()), address, known.hostname()));
        services.put(
            name,
            new NetworkInfo.ServiceOnNetwork(
                name, Dns.vip(known.task(), networkId).orElse(""), tasks));
      }
    }
    return List.copyOf(services.values());
  }

  // ---- Create

  @Override
  public CompletableFuture<String> create(NetworkSpec spec, boolean swarmWide) {
    return create(new NetworkRequest(spec, swarmWide ? "swarm" : "", true));
  }

  @Override
  public CompletableFuture<String> create(NetworkRequest request) {
    return ofSwarm(List.of(request.name()))
        .thenCompose(inSwarm -> {
          checkName(request, inSwarm);
          NetworkRules.checkRequest(request);
          return request.spec().getConfigOnly() ? createHere(request) : createWithDriver(request);
        });
  }

  private void checkName(NetworkRequest request, List<Network> inSwarm) {
    String name = request.name();
    // The managers store their own bridge and host.
    if ((host.managerRuns() && List.of("bridge", "host").contains(name))
        || inSwarm.stream()
            .anyMatch(network -> network.getSpec().getAnnotations().getName().equals(name))) {
      throw EngineErrors.networkExists(name);
    }
    if (LocalNetworks.isPredefined(name) || name.equals("default")) {
      throw EngineErrors.predefinedName(name);
    }
    // To the daemon, an empty name means the default bridge.
    if (request.checkDuplicate()
        && (name.isEmpty()
            || hasLocal(name)
            || onMachine().overlays().stream()
                .anyMatch(overlay ->
                    overlay.network().getSpec().getAnnotations().getName().equals(name)))) {
      throw EngineErrors.networkExists(name);
    }
  }

  private CompletableFuture<String> createWithDriver(NetworkRequest request) {
    String driver = request.driver();
    boolean plugin = host.hasPlugin(InstalledPlugin.Kind.NETWORK, driver);
    if (!Networks.isKnownDriver(driver) && !plugin) {
      return noSuchDriver(driver);
    }
    boolean global = plugin || driver.equals(Networks.OVERLAY);
    NetworkRules.checkScope(request, global);
    if (global || request.scope().equals("swarm")) {
      return createInSwarm(request.spec());
    }
    if (!List.of("", "local").contains(request.scope())) {
      throw EngineErrors.overlayWithoutSwarm(); // The daemon has no store for any other scope.
    }
    String ipam = request.spec().getIpam().getDriver().getName();
    return List.of("", "default").contains(ipam) ? createHere(request) : noSuchDriver(ipam);
  }

  private CompletableFuture<String> noSuchDriver(String driver) {
    return host.sleep(DRIVER_SEARCH_NANOS)
        .thenCompose(_ -> CompletableFuture.failedFuture(EngineErrors.noSuchDriver(driver)));
  }

  private CompletableFuture<String> createInSwarm(NetworkSpec spec) {
    if (!host.inSwarm()) {
      return CompletableFuture.failedFuture(EngineErrors.overlayWithoutSwarm());
    }
    if (!host.isManager()) {
      return CompletableFuture.failedFuture(EngineErrors.overlayFromWorker());
    }
    // The daemon always sends a driver, and does not pass auxiliary addresses on.
    var sent = spec.toBuilder().setDriver(spec.getDriver());
    if (sent.hasIpam()) {
      sent.getIpamBuilder().getConfigsBuilderList().forEach(IpamConfig.Builder::clearReserved);
    }
    return swarm
        .apply(
            ControlRequest.newBuilder()
                .setCreateNetwork(ControlRequest.CreateNetwork.newBuilder().setSpec(sent))
                .build())
        .thenApply(reply -> reply.getNetwork().getId());
  }

  private CompletableFuture<String> createHere(NetworkRequest request) {
    String id = onMachine().create(host.nowNanos(), request);
    publish("create", id, request.name(), request.driver());
    return CompletableFuture.completedFuture(id);
  }

  // ---- Remove

  @Override
  public CompletableFuture<Void> remove(String reference) {
    return candidates(reference).thenCompose(all -> remove(Lookup.NETWORKS.find(all, reference)));
  }

  private CompletableFuture<Void> remove(NetworkInfo network) {
    if (network.swarm()) {
      return swarm
          .apply(
              ControlRequest.newBuilder()
                  .setRemoveNetwork(ControlRequest.RemoveNetwork.newBuilder().setId(network.id()))
                  .build())
          .<Void>thenApply(_ -> null)
          .exceptionallyCompose(
              failure -> CompletableFuture.failedFuture(goneOr(failure, network.id())));
    }
    return error(network)
        .<CompletableFuture<Void>>map(CompletableFuture::failedFuture)
        .orElseGet(() -> {
          onMachine().removeById(network.id());
          publish("destroy", network.id(), network.name(), network.driver());
          return CompletableFuture.completedFuture(null);
        });
  }

  /** Maps "not found" to the Engine's own message: it looks the network up before removing it. */
  private static Throwable goneOr(Throwable failure, String id) {
    Throwable cause = failure.getCause() == null ? failure : failure.getCause();
    boolean gone = cause instanceof EngineException error && error.status() == NOT_FOUND;
    return gone ? EngineErrors.networkGone(id) : cause;
  }

  private void publish(String action, String id, String name, String driver) {
    var attributes = new TreeMap<String, String>();
    attributes.put("name", name);
    attributes.put("type", driver);
    host.events().publish("local", "network", action, id, attributes);
  }

  private Optional<EngineException> error(NetworkInfo own) {
    if (LocalNetworks.isPredefined(own.name())) {
      return Optional.of(EngineErrors.predefinedNetwork(own.name()));
    }
    if (own.network().getSpec().getConfigOnly()
        && onMachine().own().stream()
            .anyMatch(other -> other.getSpec().getConfigFrom().equals(own.name()))) {
      return Optional.of(
          new EngineException(
              403,
              "error while removing network: configuration network \""
                  + own.name()
                  + "\" is in use"));
    }
    boolean gateway = own.name().equals(LocalNetworks.GATEWAY_BRIDGE);
    boolean used = !attached(own.id(), "").isEmpty();
    return used || (gateway && !onMachine().overlays().isEmpty())
        ? Optional.of(EngineErrors.networkHasEndpoints(own.name()))
        : Optional.empty();
  }

  @Override
  public CompletableFuture<List<String>> prune(Predicate<NetworkInfo> filter) {
    return ofSwarm(List.of())
        .thenCompose(all -> {
          var removed = new ArrayList<String>();
          CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
          for (NetworkInfo network : prunable(all).stream().filter(filter).toList()) {
            done =
                done.thenCompose(_ -> remove(network))
                    .handle((_, failure) -> {
                      if (failure == null) {
                        removed.add(network.name());
                      }
                      return null;
                    });
          }
          return done.thenApply(_ -> List.copyOf(removed));
        });
  }

  private List<NetworkInfo> prunable(List<Network> ofSwarm) {
    var prunable = new ArrayList<>(local());
    prunable.removeIf(own -> own.network().getSpec().getConfigOnly());
    ofSwarm.stream()
        .filter(network -> !Networks.isIngress(network))
        .forEach(network -> prunable.add(new NetworkInfo(network, true, Optional.empty())));
    return prunable;
  }
}
