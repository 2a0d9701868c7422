package dev.swarmsim.scheduler.allocator;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.Driver;
import dev.swarmsim.scheduler.model.IpamConfig;
import dev.swarmsim.scheduler.model.IpamOptions;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Allocates subnets, VXLAN ids and addresses (SwarmKit, {@code allocator/cnmallocator}). The state
 * is kept in memory; each new leader rebuilds it from the store.
 */
final class NetworkAllocator {
  private static final Pattern VXLAN_LIST = Pattern.compile("[0-9]{1,8}(,[0-9]{1,8}){0,99}");
  private static final String IPAM_DRIVER = "default";

  /** SwarmKit adds this to the IPAM options of a network that has any. */
  private static final String SERIAL = "com.docker.network.ipam.serial";

  private final SubnetPools subnets;
  private final VxlanIds vxlanIds = new VxlanIds();

  /** The pools of each overlay network; empty for node-local ones. */
  private final Map<String, List<AddressPool>> byNetwork = new TreeMap<>();

  /**
   * The IPv6 subnets of each overlay network. They are reserved, but tasks get no address there.
   */
  private final Map<String, List<Cidr>> ipv6Subnets = new TreeMap<>();

  NetworkAllocator(Optional<Cluster> cluster) {
    this.subnets = new SubnetPools(cluster);
  }

  /** Returns whether the network is allocated. */
  boolean isAllocated(String networkId) {
    return byNetwork.containsKey(networkId);
  }

  /** Returns whether each node manages the addresses of this network itself. */
  boolean isNodeLocal(String networkId) {
    return byNetwork.getOrDefault(networkId, List.of()).isEmpty();
  }

  // ---- Networks

  /**
   * Allocates the subnets and the VXLAN id of a network.
   *
   * @return the allocated network; empty if a subnet overlaps another, or no subnet or id is free
   */
  Optional<Network> allocate(Network network) {
    NetworkSpec spec = network.getSpec();
    String driver = Networks.driver(spec);
    if (Networks.isNodeLocal(spec)) {
      byNetwork.put(network.getId(), List.of());
      return Optional.of(
          network.toBuilder()
              .setDriverState(Driver.newBuilder().setName(driver))
              .setIpam(IpamOptions.newBuilder().setDriver(Driver.getDefaultInstance()))
              .build());
    }
    var pools = new ArrayList<AddressPool>();
    Optional<IpamOptions> ipam = allocateSubnets(spec, pools);
    List<Integer> ids =
        ipam.map(found -> allocateIds(spec, found.getConfigsCount())).orElse(List.of());
    if (ids.isEmpty()) {
      pools.forEach(pool -> subnets.release(pool.subnet()));
      return Optional.empty();
    }
    ipv6Subnets.put(network.getId(), ipv6Subnets(ipam.get()));
    byNetwork.put(network.getId(), List.copyOf(pools));
    return Optional.of(
        network.toBuilder()
            .setDriverState(
                Driver.newBuilder()
                    .setName(driver)
                    .putAllOptions(spec.getDriver().getOptionsMap())
                    .putOptions(
                        Networks.VXLAN_OPTION,
                        ids.stream().map(String::valueOf).collect(Collectors.joining(","))))
            .setIpam(ipam.get())
            .build());
  }

  /** Allocates a VXLAN id for each subnet; none if a requested one is malformed or in use. */
  private List<Integer> allocateIds(NetworkSpec spec, int subnetCount) {
    List<Integer> requested = ids(spec.getDriver());
    if (requested.isEmpty() && spec.getDriver().containsOptions(Networks.VXLAN_OPTION)) {
      return List.of();
    }
    var ids = new ArrayList<Integer>();
    for (int i = 0; i < subnetCount; i++) {
      int id = i < requested.size() ? requested.get(i) : 0;
      if (id == 0) {
        id = vxlanIds.allocate();
      } else if (!vxlanIds.allocate(id)) {
        id = 0;
      }
      if (id == 0) {
        ids.forEach(vxlanIds::release);
        return List.of();
      }
      ids.add(id);
    }
    return List.copyOf(ids);
  }

  private static List<Integer> ids(Driver driver) {
    String list = driver.getOptionsOrDefault(Networks.VXLAN_OPTION, "");
    return VXLAN_LIST.matcher(list).matches()
        ? Stream.of(list.split(",")).map(Integer::valueOf).toList()
        : List.of();
  }

  private static List<Cidr> ipv6Subnets(IpamOptions ipam) {
    return ipam.getConfigsList().stream()
        .filter(config -> config.getSubnet().contains(":"))
        .flatMap(config -> Cidr.parse(config.getSubnet()).stream())
        .toList();
  }

  private Optional<IpamOptions> allocateSubnets(NetworkSpec spec, List<AddressPool> pools) {
    var ipam = IpamOptions.newBuilder().setDriver(spec.getIpam().getDriver());
    if (ipam.getDriver().getName().isEmpty()) {
      ipam.getDriverBuilder().setName(IPAM_DRIVER);
    }
    if (ipam.getDriver().getOptionsCount() > 0 && !ipam.getDriver().containsOptions(SERIAL)) {
      ipam.getDriverBuilder().putOptions(SERIAL, "true");
    }
    List<IpamConfig> requested =
        spec.getIpam().getConfigsCount() == 0
            ? List.of(IpamConfig.getDefaultInstance())
            : spec.getIpam().getConfigsList();
    for (IpamConfig config : requested) {
      Optional<IpamConfig> cut = cut(config, pools);
      if (cut.isEmpty()) {
        return Optional.empty();
      }
      ipam.addConfigs(cut.get());
    }
    return Optional.of(ipam.build());
  }

  private Optional<IpamConfig> cut(IpamConfig config, List<AddressPool> pools) {
    if (config.getSubnet().contains(":")) {
      return Cidr.parse(config.getSubnet())
          .filter(requested ->
              ipv6Subnets.values().stream().flatMap(List::stream).noneMatch(requested::overlaps))
          .map(free ->
              config.getGateway().isEmpty()
                  ? config.toBuilder()
                      .setGateway(free.firstHost(Cidr.parse(config.getRange()).orElse(free)))
                      .build()
                  : config);
    }
    Optional<Subnet> subnet =
        config.getSubnet().isEmpty()
            ? subnets.allocateNext()
            : Subnet.parse(config.getSubnet()).filter(subnets::allocate);
    return subnet.map(found -> openPool(config, found, pools));
  }

  /** Creates a subnet's pool and reserves the gateway, by default the first address. */
  private static IpamConfig openPool(IpamConfig config, Subnet subnet, List<AddressPool> pools) {
    AddressPool pool = pool(config, subnet);
    config.getReservedMap().values().forEach(address -> reserve(pool, address));
    String gateway = config.getGateway();
    if (gateway.isEmpty()) {
      gateway = withoutPrefix(pool.allocate());
    } else {
      reserve(pool, gateway);
    }
    pools.add(pool);
    String written = config.getSubnet().isEmpty() ? subnet.toString() : config.getSubnet();
    return config.toBuilder().setSubnet(written).setGateway(gateway).build();
  }

  private static AddressPool pool(IpamConfig config, Subnet subnet) {
    Subnet range = Subnet.parse(config.getRange()).filter(subnet::contains).orElse(subnet);
    return new AddressPool(subnet, range);
  }

  /** Restores the allocations of a stored network. */
  void restore(Network network) {
    var pools = new ArrayList<AddressPool>();
    if (!Networks.isNodeLocal(network.getSpec())) {
      for (IpamConfig config : network.getIpam().getConfigsList()) {
        Subnet.parse(config.getSubnet())
            .filter(subnets::allocate)
            .ifPresent(subnet -> openPool(config, subnet, pools));
      }
      ids(network.getDriverState()).forEach(vxlanIds::allocate);
      ipv6Subnets.put(network.getId(), ipv6Subnets(network.getIpam()));
    }
    byNetwork.put(network.getId(), List.copyOf(pools));
  }

  /** Releases the subnets and the VXLAN id of a deleted network. */
  void release(Network network) {
    List<AddressPool> pools = byNetwork.remove(network.getId());
    if (pools != null) {
      pools.forEach(pool -> subnets.release(pool.subnet()));
      ids(network.getDriverState()).forEach(vxlanIds::release);
      ipv6Subnets.remove(network.getId());
    }
  }

  // ---- Addresses

  /** Allocates the next address of a network, in CIDR notation; empty if none is left. */
  Optional<String> allocateAddress(String networkId) {
    for (AddressPool pool : pools(networkId)) {
      String address = pool.allocate();
      if (!address.isEmpty()) {
        return Optional.of(address);
      }
    }
    return Optional.empty();
  }

  /** Returns the number of free addresses in a network. */
  long free(String networkId) {
    return pools(networkId).stream().mapToLong(AddressPool::free).sum();
  }

  /** Allocates a specific address, in CIDR notation; empty if in use or outside the network. */
  Optional<String> allocateAddress(String networkId, String address) {
    OptionalLong number = Ipv4.parse(withoutPrefix(address));
    if (number.isPresent()) {
      for (AddressPool pool : pools(networkId)) {
        if (pool.subnet().contains(number.getAsLong()) && pool.allocate(number.getAsLong())) {
          return Optional.of(pool.subnet().address(number.getAsLong() - pool.subnet().base()));
        }
      }
    }
    return Optional.empty();
  }

  /** Releases an address. Unknown addresses are ignored. */
  void release(String networkId, String address) {
    Ipv4.parse(withoutPrefix(address))
        .ifPresent(number ->
            pools(networkId).stream()
                .filter(pool -> pool.subnet().contains(number))
                .forEach(pool -> pool.release(number)));
  }

  private List<AddressPool> pools(String networkId) {
    return byNetwork.getOrDefault(networkId, List.of());
  }

  private static void reserve(AddressPool pool, String address) {
    Ipv4.parse(address)
        .ifPresent(number -> {
          if (pool.subnet().contains(number)) {
            pool.allocate(number);
          }
        });
  }

  private static String withoutPrefix(String address) {
    int slash = address.indexOf('/');
    return slash < 0 ? address : address.substring(0, slash);
  }
}
