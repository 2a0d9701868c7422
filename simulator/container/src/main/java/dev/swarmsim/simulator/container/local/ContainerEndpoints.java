package dev.swarmsim.simulator.container.local;

import dev.swarmsim.scheduler.model.Endpoint;
import dev.swarmsim.scheduler.model.IpamConfig;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.placement.HostModePort;
import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.container.host.AddressAllocator;
import dev.swarmsim.simulator.container.host.HostPorts;
import dev.swarmsim.simulator.container.host.LocalNetworks;
import dev.swarmsim.simulator.container.host.StandaloneContainer;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerErrors;
import dev.swarmsim.simulator.engine.ContainerPlan;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.IpLiterals;
import dev.swarmsim.simulator.engine.NetworkInfo;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.json.ContainerCreateJson;
import dev.swarmsim.simulator.engine.json.ContainerSettings;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Assigns networks, addresses and host ports to standalone containers (moby, {@code
 * daemon/container_operations.go}).
 *
 * <p>A container's plan has the settings of each endpoint, by network name, and its task an
 * attachment for each. As in Docker, a network need not exist until the container starts; until
 * then its attachment has no id.
 */
final class ContainerEndpoints {
  private static final String SHARED =
      "container sharing network namespace with another container or host cannot be connected to"
          + " any other network";
  private static final String HOST =
      "container cannot be disconnected from host network or connected to host network";

  private final EngineHost host;
  private final NodeNetworks networks;

  ContainerEndpoints(EngineHost host, NodeNetworks networks) {
    this.host = host;
    this.networks = networks;
  }

  private static String name(Network network) {
    return network.getSpec().getAnnotations().getName();
  }

  private static ContainerPlan plan(Container container) {
    return container.own().orElseThrow();
  }

  private boolean isLocal(Network network) {
    return host.networks().own().stream().anyMatch(own -> own.getId().equals(network.getId()));
  }

  /** Finds a network, or returns one that has only its name. */
  private CompletableFuture<Network> lookUp(String reference, String name) {
    return networks
        .identify(reference)
        .handle((found, missing) -> {
          var unknown = Network.newBuilder();
          unknown.getSpecBuilder().getAnnotationsBuilder().setName(name);
          return missing == null ? found.network() : unknown.build();
        });
  }

  /** Returns the container with an endpoint added, or in place of the one with the given name. */
  private static Container with(
      Container container, String before, NetworkAttachment attachment, Object settings) {
    var endpoints = new LinkedHashMap<>(plan(container).networks());
    if (!before.equals(name(attachment.getNetwork()))) {
      endpoints.remove(before);
    }
    endpoints.put(name(attachment.getNetwork()), settings);
    Task.Builder task = container.task().toBuilder();
    int index = indexOf(container, before);
    return container
        .with(plan(container).withNetworks(endpoints))
        .with(
            (index < 0 ? task.addNetworks(attachment) : task.setNetworks(index, attachment))
                .build());
  }

  private static int indexOf(Container container, String network) {
    return container.task().getNetworksList().stream()
        .map(attachment -> name(attachment.getNetwork()))
        .toList()
        .indexOf(network);
  }

  private static NetworkAttachment.Builder attachment(Network network, Object settings) {
    return NetworkAttachment.newBuilder()
        .setNetwork(network)
        .addAllAliases(JsonView.of(settings).texts("Aliases"));
  }

  // ---- Create

  /** Looks up the networks of a plan. */
  CompletableFuture<ContainerPlan> planned(ContainerPlan plan) {
    CompletableFuture<ContainerPlan> planned =
        CompletableFuture.completedFuture(plan.withNetworks(Map.of()));
    for (Map.Entry<String, Object> endpoint : plan.networks().entrySet()) {
      planned =
          planned.thenCombine(
              lookUp(endpoint.getKey(), endpoint.getKey()),
              (made, network) -> {
                var endpoints = new LinkedHashMap<>(made.networks());
                boolean isNew = endpoints.put(name(network), endpoint.getValue()) == null;
                Task.Builder task = made.task().toBuilder();
                if (isNew) {
                  task.addNetworks(attachment(network, endpoint.getValue()));
                }
                return made.withNetworks(endpoints).with(task.build());
              });
    }
    return planned;
  }

  // ---- Start

  /** Looks up the networks again that are not local: they may have been created or removed. */
  CompletableFuture<Void> refresh(StandaloneContainer own) {
    CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
    for (NetworkAttachment attachment : own.container().task().getNetworksList()) {
      String name = name(attachment.getNetwork());
      Object settings = plan(own.container()).networks().get(name);
      if (!isLocal(attachment.getNetwork())) {
        done =
            done.thenCompose(_ -> lookUp(reference(name, settings), name))
                .thenAccept(found ->
                    own.edit(known ->
                        own.lifecycle().isActive() || indexOf(known, name) < 0
                            ? known
                            : with(known, name, attachment(found, settings).build(), settings)));
      }
    }
    return done;
  }

  /** After its first start, a container refers to a network by id. */
  private static String reference(String name, Object settings) {
    String id = JsonView.of(settings).text("NetworkID");
    return id.isEmpty() ? name : id;
  }

  /**
   * Allocates the addresses and host ports of a container.
   *
   * @throws EngineException if one of them is unavailable
   */
  void take(StandaloneContainer own) {
    for (NetworkAttachment attachment : own.container().task().getNetworksList()) {
      Network network = attachment.getNetwork();
      Object settings = plan(own.container()).networks().get(name(network));
      if (isLocal(network)) {
        // The aliases stay even if the start fails.
        own.edit(
            known -> with(known, name(network), attachment, withAliases(known, network, settings)));
      }
      Container joined = join(own.container(), network, settings);
      own.edit(_ -> joined);
    }
    Task task = own.container().task().toBuilder().setEndpoint(ports(own.container())).build();
    own.edit(known -> known.with(task));
  }

  /** Returns the container with addresses on a network. */
  private Container join(Container container, Network network, Object given) {
    requireAttachable(network, given);
    check(network, given);
    Map<String, Object> settings = withAliases(container, network, given);
    if (!isLocal(network)) {
      // The managers assign the address before the daemon looks at the other settings.
      var _ = address(network, false, JsonView.of(given).object("IPAMConfig").text("IPv4Address"));
    }
    String mac = ContainerSettings.macAddress(plan(container), network);
    if (!mac.isEmpty() && IpLiterals.mac(mac).isEmpty()) {
      throw new EngineException(500, "address " + mac + ": invalid MAC address");
    }
    JsonView ipam = JsonView.of(given).object("IPAMConfig");
    List<String> linkLocal = ipam.texts("LinkLocalIPs");
    for (String address : linkLocal) {
      if (!IpLiterals.isIp(address)) {
        throw new EngineException(
            500, "Invalid link-local IP address: [" + String.join(" ", linkLocal) + "]");
      } else if (!address.matches("(?i)169\\.254\\..*|fe[89ab].:.*")) {
        throw new EngineException(500, "invalid link local IP address: " + address);
      }
    }
    NetworkAttachment.Builder attachment = attachment(network, given);
    address(network, false, ipam.text("IPv4Address")).ifPresent(attachment::addAddresses);
    if (network.getSpec().getIpv6() || (!isLocal(network) && !ipam.text("IPv6Address").isEmpty())) {
      address(network, true, ipam.text("IPv6Address")).ifPresent(attachment::addAddresses);
    }
    settings.put("NetworkID", network.getId());
    return with(container, name(network), attachment.build(), settings);
  }

  private void requireAttachable(Network network, Object settings) {
    if (network.getId().isEmpty()) {
      String reference = reference(name(network), settings);
      String missing = "network " + reference + " not found";
      throw host.inSwarm()
          ? new EngineException(
              500,
              "Could not attach to network %s: rpc error: code = NotFound desc = %s"
                  .formatted(reference, missing))
          : new EngineException(404, missing);
    }
    if (!isLocal(network) && !network.getSpec().getAttachable()) {
      throw ContainerErrors.notAttachable(name(network));
    }
  }

  /** Checks the settings of an endpoint against its network. */
  private void check(Network network, Object given) {
    JsonView settings = JsonView.of(given);
    JsonView ipam = settings.object("IPAMConfig");
    if (LocalNetworks.isPredefined(name(network))) {
      reject(
          !ipam.text("IPv4Address").isEmpty() || !ipam.text("IPv6Address").isEmpty(),
          "user specified IP address is supported on user defined networks only");
      reject(
          !settings.texts("Aliases").isEmpty(),
          "network-scoped alias is supported only for containers in user defined networks");
    } else if (isLocal(network)) {
      for (String version : List.of("IPv4Address", "IPv6Address")) {
        reject(
            !ipam.text(version).isEmpty()
                && network.getSpec().getIpam().getConfigsList().stream()
                    .map(IpamConfig::getSubnet)
                    .noneMatch(subnet ->
                        !subnet.isEmpty() && subnet.contains(":") == version.contains("6")),
            "user specified IP address is supported only when connecting to networks with user"
                + " configured subnets");
      }
    }
  }

  /** Adds the short id and the host name to the aliases on a user-defined network. */
  private static Map<String, Object> withAliases(
      Container container, Network network, Object given) {
    Map<String, Object> settings = JsonView.of(given).copy();
    if (!LocalNetworks.isPredefined(name(network))) {
      var aliases = new LinkedHashSet<>(JsonView.of(given).texts("Aliases"));
      aliases.add(Image.shortId(container.id()));
      Optional.of(container.task().getSpec().getContainer().getHostname())
          .filter(hostname -> !hostname.isEmpty())
          .ifPresent(aliases::add);
      settings.put("Aliases", List.copyOf(aliases));
    }
    return settings;
  }

  private static void reject(boolean invalid, String message) {
    if (invalid) {
      throw new EngineException(400, message);
    }
  }

  private Optional<String> address(Network network, boolean ipv6, String requested) {
    if (!requested.isEmpty() && !IpLiterals.isIp(requested)) {
      throw new EngineException(
          500, "Invalid %s address: %s)".formatted(ipv6 ? "IPv6" : "IPv4", requested));
    }
    if (network.getId().equals(host.networks().defaultBridge().getId())) {
      return Optional.of(
          host.containers()
              .freeBridgeAddress(network.getId())
              .orElseThrow(() -> ContainerErrors.noAddress(name(network))));
    }
    List<Set<String>> taken =
        (isLocal(network) ? Stream.of(host.containers()) : host.containersEverywhere())
            .flatMap(containers -> containers.addressesOn(network.getId()))
            .toList();
    try {
      return AddressAllocator.next(
          network,
          ipv6,
          address -> taken.stream().anyMatch(addresses -> addresses.contains(address)),
          requested);
    } catch (EngineException unavailable) {
      throw isLocal(network)
          ? unavailable
          : new EngineException(
              500,
              "attaching to network failed, make sure your network options are correct and check"
                  + " manager logs: context deadline exceeded");
    }
  }

  private Endpoint ports(Container container) {
    Endpoint requested = plan(container).task().getEndpoint();
    if (!container.hasOwnPorts()) {
      return requested;
    }
    JsonView bindings = new JsonView(plan(container).host()).object("PortBindings");
    for (String key : new JsonView(plan(container).config()).map("ExposedPorts").keySet()) {
      if (!key.matches("(?i)[^/]*(/|/tcp|/udp|/sctp)?") && !bindings.objects(key).isEmpty()) {
        throw ContainerErrors.notPublished(container, "invalid transport protocol: 0");
      }
    }
    List<PortConfig> ports =
        host.containers().hostPorts().allocateAll(container, requested.getSpec().getPortsList());
    for (PortConfig port : ports) {
      if (!canListenOn(port.getHostIp())) {
        throw ContainerErrors.notPublished(
            container,
            HostPorts.listenError(
                new HostModePort(port.getProtocol(), port.getPublishedPort()),
                port.getHostIp(),
                "cannot assign requested address"));
      }
    }
    return requested.toBuilder().addAllPorts(ports).build();
  }

  private boolean canListenOn(String address) {
    return address.matches("|0\\.0\\.0\\.0|127\\..*|::1?|172\\.17\\.0\\.1")
        || host.hasAddress(address)
        || host.networks().own().stream()
            .flatMap(network -> network.getIpam().getConfigsList().stream())
            .anyMatch(config -> config.getGateway().equals(address));
  }

  // ---- Connect and disconnect

  CompletableFuture<Void> connect(String reference, StandaloneContainer own, Object settings) {
    String name = ContainerCreateJson.networkName(reference);
    return lookUp(name, name).thenAccept(network -> connect(network, own, settings));
  }

  private void connect(Network network, StandaloneContainer own, Object settings) {
    Container container = own.container();
    boolean connected = indexOf(container, name(network)) >= 0;
    if (!own.lifecycle().isActive()) {
      boolean known = isLocal(network);
      Object completed = known ? withAliases(container, network, settings) : settings;
      if (known) {
        check(network, settings);
        requireCompatible(container, network);
      }
      if (!connected || !known) {
        own.edit(now -> with(now, name(network), attachment(network, settings).build(), completed));
      }
      return;
    }
    reject(ContainerSettings.of(container).sharedWith("NetworkMode").isPresent(), SHARED);
    requireAttachable(network, settings);
    if (connected) {
      check(network, settings);
      requireCompatible(container, network);
      throw isLocal(network)
          ? ContainerErrors.onNetwork(container.name(), name(network))
          : new EngineException(
              409, container.name() + " is already attached to network " + name(network));
    }
    Container joined = join(container, network, settings);
    requireCompatible(container, network);
    Task task =
        container.hasOwnPorts()
            ? joined.task()
            : joined.task().toBuilder().setEndpoint(ports(joined)).build();
    own.edit(_ -> joined.with(task));
    if (container.state().alive()) {
      host.attached(own.container());
      publish("connect", network, own);
    }
  }

  /** The networks {@code host} and {@code none} exclude any other network. */
  private static void requireCompatible(Container container, Network network) {
    reject(name(network).equals("host") && !isOnHost(container), HOST);
    if (indexOf(container, name(network)) < 0 && container.task().getNetworksCount() > 0) {
      reject(indexOf(container, "host") >= 0, SHARED);
      reject(
          indexOf(container, "none") >= 0 || name(network).equals("none"),
          "container cannot be connected to multiple networks with one of the networks in private"
              + " (none) mode");
    }
  }

  private static boolean isOnHost(Container container) {
    return ContainerSettings.of(container).host().text("NetworkMode").equals("host");
  }

  CompletableFuture<Void> disconnect(String reference, StandaloneContainer own, boolean force) {
    return lookUp(reference, reference).thenAccept(network -> disconnect(network, own, force));
  }

  private void disconnect(Network network, StandaloneContainer own, boolean force) {
    Container container = own.container();
    boolean exists =
        isLocal(network)
            || host.networks().overlay(network.getId()).isPresent()
            || host.containers().addressesOn(network.getId()).findAny().isPresent();
    boolean runs = container.state().alive() && (exists || !force);
    int index = indexOf(container, name(network));
    if (runs && !exists) {
      throw new EngineException(404, "network " + name(network) + " not found");
    }
    reject(runs && name(network).equals("host") && isOnHost(container), HOST);
    if (index < 0) {
      throw runs
          ? ContainerErrors.notOnNetwork(container.id(), name(network))
          : new EngineException(
              500,
              "container %s is not connected to the network %s"
                  .formatted(container.id(), name(network)));
    }
    var endpoints = new LinkedHashMap<>(plan(container).networks());
    endpoints.remove(name(network));
    Task.Builder task = container.task().toBuilder().removeNetworks(index);
    if (!container.with(task.build()).hasOwnPorts()) {
      task.getEndpointBuilder().clearPorts();
    }
    own.edit(known -> known.with(plan(known).withNetworks(endpoints)).with(task.build()));
    if (exists) {
      publish("disconnect", network, own);
    }
  }

  private void publish(String action, Network network, StandaloneContainer own) {
    var attributes = new TreeMap<String, String>();
    attributes.put("container", own.container().id());
    attributes.put("name", name(network));
    attributes.put("type", new NetworkInfo(network, false, Optional.empty()).driver());
    host.events().publish("local", "network", action, network.getId(), attributes);
  }
}
