package dev.swarmsim.simulator.host;

import dev.swarmsim.scheduler.allocator.Subnet;
import dev.swarmsim.scheduler.model.Driver;
import dev.swarmsim.scheduler.model.IpamConfig;
import dev.swarmsim.scheduler.model.IpamOptions;
import dev.swarmsim.scheduler.model.Meta;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.NetworkSpec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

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
  private static final int FIRST_POOL = 17;
  private static final int LAST_POOL = 31;
  private static final List<Subnet> POOLS = pools();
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
  private static final Network USUAL_GATEWAY_BRIDGE = gatewayBridge(POOLS.get(1));

  /** An overlay with this machine's load-balancer address. */
  public record Overlay(Network network, String balancer, long createdAtNanos) {}

  private final RandomGenerator random;
  private final TreeMap<String, Network> byName = new TreeMap<>();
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
    byName.put(network.getSpec().getAnnotations().getName(), network.setId(newId()).build());
  }

  /** Returns the local networks, sorted by name. */
  public List<Network> own() {
    return List.copyOf(byName.values());
  }

  /** Returns whether one of the {@link #own} networks has this name. */
  public boolean has(String name) {
    return byName.containsKey(name);
  }

  /** Returns the network of containers that name none. */
  public Network defaultBridge() {
    return byName.get("bridge");
  }

  /** Returns the attached overlays, sorted by id. */
  public List<Overlay> overlays() {
    return List.copyOf(overlays.values());
  }

  public Optional<Overlay> overlay(String id) {
    return Optional.ofNullable(overlays.get(id));
  }

  /**
   * Creates a local network.
   *
   * @return its id; empty if its subnet overlaps another or the pools are exhausted
   */
  public Optional<String> create(long nowNanos, NetworkSpec spec) {
    String driver = spec.getDriver().getName().isEmpty() ? "bridge" : spec.getDriver().getName();
    String requested =
        spec.getIpam().getConfigsCount() == 0 ? "" : spec.getIpam().getConfigs(0).getSubnet();
    Optional<Subnet> subnet = requested.isEmpty() ? nextSubnet() : Subnet.parse(requested);
    if (subnet.isEmpty() || own().stream().anyMatch(other -> overlaps(other, subnet.get()))) {
      return Optional.empty();
    }
    String gateway =
        spec.getIpam().getConfigsCount() == 0 ? "" : spec.getIpam().getConfigs(0).getGateway();
    Network.Builder network =
        network(
                spec.getAnnotations().getName(),
                driver,
                Optional.of(subnet.get().toString()),
                Optional.of(gateway.isEmpty() ? firstOf(subnet.get()) : gateway))
            .setSpec(spec);
    network.getMetaBuilder().setCreatedAt(nowNanos);
    network.getDriverStateBuilder().putAllOptions(spec.getDriver().getOptionsMap());
    add(network);
    return Optional.of(network.getId());
  }

  private static String firstOf(Subnet subnet) {
    String base = subnet.toString().substring(0, subnet.toString().indexOf('/'));
    int dot = base.lastIndexOf('.');
    return base.substring(0, dot + 1) + (Integer.parseInt(base.substring(dot + 1)) + 1);
  }

  private static boolean overlaps(Network network, Subnet subnet) {
    return network.getIpam().getConfigsList().stream()
        .flatMap(config -> Subnet.parse(config.getSubnet()).stream())
        .anyMatch(subnet::overlaps);
  }

  /** Returns Docker's default pools: 172.17.0.0/16 to 172.31.0.0/16, then 192.168.0.0/16 by /20. */
  private static List<Subnet> pools() {
    var pools = new ArrayList<String>();
    for (int pool = FIRST_POOL; pool <= LAST_POOL; pool++) {
      pools.add(String.format(Locale.ROOT, "172.%d.0.0/16", pool));
    }
    for (int pool = 0; pool < 256; pool += 16) {
      pools.add(String.format(Locale.ROOT, "192.168.%d.0/20", pool));
    }
    return pools.stream().flatMap(pool -> Subnet.parse(pool).stream()).toList();
  }

  private Optional<Subnet> nextSubnet() {
    var used = new ArrayList<Subnet>();
    for (Network network : byName.values()) {
      for (IpamConfig config : network.getIpam().getConfigsList()) {
        Subnet.parse(config.getSubnet()).ifPresent(used::add);
      }
    }
    for (Subnet pool : POOLS) {
      if (used.stream().noneMatch(pool::overlaps)) {
        return Optional.of(pool);
      }
    }
    return Optional.empty();
  }

  public void remove(String name) {
    byName.remove(name);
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
    leaving.removeIf(
        id -> {
          boolean over = !used.test(id);
          if (over) {
            overlays.remove(id);
          }
          return over;
        });
  }

  /** Creates the gateway bridge, unless it exists, when the node joins a swarm. */
  public void joinedSwarm(long nowNanos) {
    if (byName.containsKey(GATEWAY_BRIDGE)) {
      return;
    }
    Optional<Network> bridge =
        byName.size() == PREDEFINED.size()
            ? Optional.of(USUAL_GATEWAY_BRIDGE)
            : nextSubnet().map(LocalNetworks::gatewayBridge);
    if (bridge.isPresent()) {
      add(bridge.get().toBuilder().setMeta(Meta.newBuilder().setCreatedAt(nowNanos)));
    }
  }

  private static Network gatewayBridge(Subnet subnet) {
    Network.Builder bridge =
        network(
            GATEWAY_BRIDGE, "bridge", Optional.of(subnet.toString()), Optional.of(firstOf(subnet)));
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
    byName.clear();
    leftSwarm();
    makePredefined();
  }

  /** Returns whether the network is predefined and so cannot be removed. */
  public static boolean isPredefined(String name) {
    return PREDEFINED.contains(name);
  }
}
