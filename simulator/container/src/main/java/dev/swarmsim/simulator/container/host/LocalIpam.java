package dev.swarmsim.simulator.container.host;

import dev.swarmsim.scheduler.allocator.Cidr;
import dev.swarmsim.scheduler.model.IpamConfig;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkSpec;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.engine.EngineException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Allocates the subnets and gateways of one new local network (libnetwork, {@code ipamAllocate}).
 */
final class LocalIpam {
  /** Docker's default pools: 172.17.0.0/16 to 172.31.0.0/16, then 192.168.0.0/16 by /20. */
  private static final List<Cidr> POOLS =
      Stream.concat(
              IntStream.rangeClosed(17, 31).mapToObj(pool -> "172." + pool + ".0.0/16"),
              IntStream.range(0, 16).mapToObj(pool -> "192.168." + 16 * pool + ".0/20"))
          .map(pool -> Cidr.parse(pool).orElseThrow())
          .toList();

  private final List<Cidr> used = new ArrayList<>();

  /** Starts with the subnets of the networks that the machine has, overlays included. */
  LocalIpam(Stream<Network> present) {
    present.forEach(network -> used.addAll(subnets(network)));
  }

  private static List<Cidr> subnets(Network network) {
    return network.getIpam().getConfigsList().stream()
        .flatMap(config -> Cidr.parse(config.getSubnet()).stream())
        .toList();
  }

  /**
   * Returns whether a subnet of the network is in use. One with a range is exempt, as in Docker.
   */
  boolean overlaps(Network network) {
    return network.getIpam().getConfigsList().stream().anyMatch(this::overlaps);
  }

  private boolean overlaps(IpamConfig config) {
    return config.getRange().isEmpty()
        && Cidr.parse(config.getSubnet()).filter(this::isUsed).isPresent();
  }

  private boolean isUsed(Cidr subnet) {
    return used.stream().anyMatch(subnet::overlaps);
  }

  /**
   * Returns the first default pool that is free.
   *
   * <p>Docker continues after the last pool that it chose, even if an earlier one is free again.
   */
  Optional<Cidr> nextPool() {
    return POOLS.stream().filter(pool -> !isUsed(pool)).findFirst();
  }

  /**
   * Returns the subnets of a network with their gateways, IPv4 first.
   *
   * @throws EngineException if one is invalid or in use
   */
  List<IpamConfig> allocate(NetworkSpec spec) {
    var allocated = new ArrayList<IpamConfig>();
    Map<Boolean, List<IpamConfig>> byIpv6 =
        spec.getIpam().getConfigsList().stream()
            .collect(Collectors.partitioningBy(config -> config.getSubnet().contains(":")));
    if (byIpv6.get(false).isEmpty()) {
      Cidr pool = nextPool().orElseThrow(() -> noPool("IPv4"));
      allocated.add(allocate(IpamConfig.newBuilder().setSubnet(pool.toString()).build()));
    }
    byIpv6.get(false).forEach(config -> allocated.add(allocate(config)));
    if (spec.getIpv6()) {
      if (byIpv6.get(true).isEmpty()) {
        throw noPool("IPv6");
      }
      byIpv6.get(true).forEach(config -> allocated.add(allocate(config)));
    }
    return allocated;
  }

  private static EngineException noPool(String version) {
    return new EngineException(
        404,
        "could not find an available, non-overlapping "
            + version
            + " address pool among the defaults to assign to the network");
  }

  private IpamConfig allocate(IpamConfig config) {
    String gateway = config.getGateway();
    if (!gateway.isEmpty() && Cidr.address(gateway).isEmpty()) {
      throw new EngineException(
          500, "invalid gateway address " + gateway + " in Ipam configuration");
    }
    Cidr subnet = Cidr.parse(config.getSubnet()).orElseThrow();
    if (!config.getRange().isEmpty() && Cidr.parse(config.getRange()).isEmpty()) {
      throw new EngineException(
          500,
          "failed to parse pool request for address space \"LocalDefault\" pool \"%s\" subpool \"%s\": Invalid Address SubPool"
              .formatted(config.getSubnet(), config.getRange()));
    }
    if (overlaps(config)) {
      throw EngineErrors.noLocalSubnet(config.getSubnet());
    }
    used.add(subnet);
    if (gateway.isEmpty()) {
      gateway = subnet.firstHost(Cidr.parse(config.getRange()).orElse(subnet));
    } else if (!subnet.contains(gateway)) {
      throw new EngineException(
          500, "failed to allocate gateway (" + gateway + "): Requested address is out of range");
    }
    checkReserved(config, subnet, gateway);
    return config.toBuilder().setSubnet(subnet.toString()).setGateway(gateway).build();
  }

  private static void checkReserved(IpamConfig config, Cidr subnet, String gateway) {
    var taken = new ArrayList<>(List.of(gateway));
    new TreeMap<>(config.getReservedMap())
        .forEach((name, address) -> {
          if (!subnet.contains(address)) {
            throw new EngineException(
                403,
                "auxiliary address: (%s:%s) must belong to the master pool: %s"
                    .formatted(name, address, subnet));
          }
          if (taken.contains(address)) {
            throw new EngineException(
                500,
                "failed to allocate secondary ip address (%s:%s): Address already in use"
                    .formatted(name, address));
          }
          taken.add(address);
        });
  }
}
