package dev.swarmsim.simulator.container.host;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.allocator.Cidr;
import dev.swarmsim.scheduler.allocator.Subnet;
import dev.swarmsim.scheduler.model.Driver;
import dev.swarmsim.scheduler.model.IpamConfig;
import dev.swarmsim.scheduler.model.IpamOptions;
import dev.swarmsim.scheduler.model.Meta;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.NetworkSpec;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.NetworkRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The networks of one machine: predefined networks, user-defined local networks and overlays. An
 * overlay exists while a task on the node uses it; ingress exists while the node is in a swarm.
 */
public final class LocalNetworks {
  /** The bridge for outbound traffic from overlays, created when the node first joins a swarm. */
  public static final String GATEWAY_BRIDGE = "docker_gwbridge";

  /** The networks that cannot be removed. */
  static final List<String> PREDEFINED = List.of("bridge", "host", "none");

  /** The subnet of the default bridge. */
  public static final Subnet BRIDGE_SUBNET = Subnet.parse("172.17.0.0/16").orElseThrow();

  private static final String BRIDGE_OPTION = "com.docker.network.bridge.";

  private static final int ID_DIGITS = 64;
  private static final Driver BRIDGE_DRIVER =
      Driver.newBuilder()
          .setName("bridge")
          .putOptions(BRIDGE_OPTION + "default_bridge", "true")
          .putOptions(BRIDGE_OPTION + "enable_icc", "true")
          .putOptions(BRIDGE_OPTION + "enable_ip_masquerade", "true")
          .putOptions(BRIDGE_OPTION + "host_binding_ipv4", "0.0.0.0")
          .putOptions(BRIDGE_OPTION + "name", "docker0")
          .putOptions("com.docker.network.driver.mtu", "1500")
          .build();

  /** The predefined networks, without ids. */
  private static final List<Network> TEMPLATES =
      List.of(
          network("bridge", "bridge", Optional.of(BRIDGE_SUBNET.toString()), Optional.empty())
              .setDriverState(BRIDGE_DRIVER)
              .build(),
          network("host", "host", Optional.empty(), Optional.empty()).build(),
          network("none", "null", Optional.empty(), Optional.empty()).build());

  /** The gateway bridge of a machine that has only the predefined networks. */
  private static final Network USUAL_GATEWAY_BRIDGE =
      gatewayBridge(Cidr.parse("172.18.0.0/16").orElseThrow());

  /** An overlay with this machine's load-balancer address. */
  public record Overlay(Network network, String balancer, long createdAtNanos) {}

  private final RandomGenerator random;

  /** Sorted by name. A client of the API can give two networks one name. */
  private final List<Network> own = new ArrayList<>();

  private final TreeMap<String, Overlay> overlays = new TreeMap<>();

  /** Ids of overlays that the managers detached while containers still used them. */
  private final TreeSet<String> leaving = new TreeSet<>();

  public LocalNetworks(RandomGenerator random) {
    this.random = random;
    makePredefined();
  }

  private void makePredefined() {
    for (Network template : TEMPLATES) {
      add(template.toBuilder());
    }
  }

  private static Network.Builder network(
      String name, String driver, Optional<String> subnet, Optional<String> gateway) {
    IpamOptions.Builder ipam =
        IpamOptions.newBuilder().setDriver(Driver.newBuilder().setName("default"));
    if (subnet.isPresent()) {
      IpamConfig.Builder config = ipam.addConfigsBuilder().setSubnet(subnet.get());
      gateway.ifPresent(config::setGateway);
    }
    Network.Builder network = Network.newBuilder();
    network.getSpecBuilder().getAnnotationsBuilder().setName(name);
    return network.setDriverState(Driver.newBuilder().setName(driver)).setIpam(ipam);
  }

  private String newId() {
    var id = ByteBuffer.allocate(ID_DIGITS / 2);
    while (id.hasRemaining()) {
      id.putLong(random.nextLong());
    }
    return HexFormat.of().formatHex(id.array());
  }

  /** Gives a network a new id and adds it. */
  private void add(Network.Builder network) {
    own.add(network.setId(newId()).build());
    own.sort(Comparator.comparing(LocalNetworks::name));
  }

  private static String name(Network network) {
    return network.getSpec().getAnnotations().getName();
  }

  private Optional<Network> named(String name) {
    return own.stream().filter(network -> name(network).equals(name)).findFirst();
  }

  /** Returns the local networks, sorted by name. */
  public List<Network> own() {
    return List.copyOf(own);
  }

  /** Returns whether one of the {@link #own} networks has this name. */
  public boolean has(String name) {
    return named(name).isPresent();
  }

  /** Returns the network of containers that name none. */
  public Network defaultBridge() {
    return named("bridge").orElseThrow();
  }

  /** Returns the attached overlays, sorted by id. */
  public List<Overlay> overlays() {
    return List.copyOf(overlays.values());
  }

  public Optional<Overlay> overlay(String id) {
    return Optional.ofNullable(overlays.get(id));
  }

  /**
   * Creates a local network and returns its id.
   *
   * @throws EngineException if its subnets or driver options are rejected
   */
  public String create(long nowNanos, NetworkRequest request) {
    NetworkSpec spec = withConfiguration(request.spec());
    String driver = spec.getConfigOnly() ? "null" : request.driver();
    Network.Builder network =
        network(request.name(), driver, Optional.empty(), Optional.empty()).setSpec(spec);
    if (!spec.getConfigOnly()) {
      List<IpamConfig> subnets =
          driver.equals("host") || driver.equals("null") ? List.of() : ipam().allocate(spec);
      NetworkRules.checkDriver(driver, spec.getDriver().getOptionsMap(), subnets);
      network.getIpamBuilder().addAllConfigs(subnets);
    }
    network.getIpamBuilder().getDriverBuilder().mergeFrom(spec.getIpam().getDriver());
    network.getMetaBuilder().setCreatedAt(nowNanos);
    network.getDriverStateBuilder().putAllOptions(spec.getDriver().getOptionsMap());
    add(network);
    return network.getId();
  }

  /** Returns the spec with the settings of its configuration network, if it names one. */
  private NetworkSpec withConfiguration(NetworkSpec spec) {
    if (spec.getConfigFrom().isEmpty()) {
      return spec;
    }
    NetworkSpec source =
        own.stream()
            .map(Network::getSpec)
            .filter(other ->
                other.getConfigOnly()
                    && other.getAnnotations().getName().equals(spec.getConfigFrom()))
            .findFirst()
            .orElseThrow(() ->
                new EngineException(
                    404, "configuration network \"" + spec.getConfigFrom() + "\" does not exist"));
    var configured = spec.toBuilder().setIpv6(source.getIpv6()).setIpam(source.getIpam());
    configured.getAnnotationsBuilder().putAllLabels(source.getAnnotations().getLabelsMap());
    configured.getDriverBuilder().putAllOptions(source.getDriver().getOptionsMap());
    return configured.build();
  }

  private LocalIpam ipam() {
    return new LocalIpam(
        Stream.concat(own.stream(), overlays.values().stream().map(Overlay::network)));
  }

  /**
   * Checks that this machine can create its instance of a swarm network for a task.
   *
   * @throws EngineException if a local network has its subnet, or its configuration network is
   *     missing
   */
  public void checkInstanceOf(Network swarmNetwork) {
    if (Networks.isNodeLocal(swarmNetwork.getSpec())) {
      var _ = withConfiguration(swarmNetwork.getSpec());
    } else if (new LocalIpam(own.stream()).overlaps(swarmNetwork)) {
      throw EngineErrors.noLocalSubnet(swarmNetwork.getIpam().getConfigs(0).getSubnet());
    }
  }

  /** Removes the local networks of this name. */
  public void remove(String name) {
    own.removeIf(network -> name(network).equals(name));
  }

  public void removeById(String id) {
    own.removeIf(network -> network.getId().equals(id));
  }

  /**
   * Updates the overlays from the load-balancer attachments that the managers assigned to the node.
   *
   * @param used tests whether a local container uses a network; a detached overlay stays until none
   *     does
   */
  public void attached(long nowNanos, List<NetworkAttachment> attachments, Predicate<String> used) {
    Map<String, Overlay> before = Map.copyOf(overlays);
    leaving.addAll(overlays.keySet());
    attachments.forEach(attachment -> leaving.remove(attachment.getNetwork().getId()));
    releaseLeaving(used);
    for (NetworkAttachment attachment : attachments) {
      Network network = attachment.getNetwork();
      Overlay known = before.get(network.getId());
      overlays.put(
          network.getId(),
          new Overlay(
              network,
              attachment.getAddressesCount() == 0 ? "" : attachment.getAddresses(0),
              known == null ? nowNanos : known.createdAtNanos()));
    }
  }

  /** Returns whether a detached overlay is kept for its containers. */
  public boolean anyLeaving() {
    return !leaving.isEmpty();
  }

  /** Removes the detached overlays that are no longer in use. */
  public void releaseLeaving(Predicate<String> used) {
    leaving.removeIf(id -> {
      boolean over = !used.test(id);
      if (over) {
        overlays.remove(id);
      }
      return over;
    });
  }

  /** Creates the gateway bridge, unless it exists, when the node joins a swarm. */
  public void joinedSwarm(long nowNanos) {
    if (has(GATEWAY_BRIDGE)) {
      return;
    }
    Optional<Network> bridge =
        own.size() == PREDEFINED.size()
            ? Optional.of(USUAL_GATEWAY_BRIDGE)
            : ipam().nextPool().map(LocalNetworks::gatewayBridge);
    if (bridge.isPresent()) {
      add(bridge.get().toBuilder().setMeta(Meta.newBuilder().setCreatedAt(nowNanos)));
    }
  }

  private static Network gatewayBridge(Cidr subnet) {
    Network.Builder bridge =
        network(
            GATEWAY_BRIDGE,
            "bridge",
            Optional.of(subnet.toString()),
            Optional.of(subnet.firstHost(subnet)));
    bridge
        .getDriverStateBuilder()
        .putOptions(BRIDGE_OPTION + "enable_icc", "false")
        .putOptions(BRIDGE_OPTION + "enable_ip_masquerade", "true")
        .putOptions(BRIDGE_OPTION + "name", GATEWAY_BRIDGE);
    return bridge.build();
  }

  /** Removes all overlays when the node leaves its swarm; the gateway bridge stays. */
  public void leftSwarm() {
    overlays.clear();
    leaving.clear();
  }

  /** Resets to the predefined networks when the machine is replaced. */
  public void wipe() {
    own.clear();
    leftSwarm();
    makePredefined();
  }

  /** Returns whether the network is predefined and so cannot be removed. */
  public static boolean isPredefined(String name) {
    return PREDEFINED.contains(name);
  }
}
