package dev.swarmsim.simulator.container.host;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.allocator.Cidr;
import dev.swarmsim.scheduler.model.IpamConfig;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.simulator.engine.ContainerErrors;
import dev.swarmsim.simulator.engine.EngineException;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Allocates IP addresses for standalone containers.
 *
 * <p>On a local network it picks the lowest free address, as Docker does. On an overlay, where
 * Docker would ask the managers, it picks the highest, to avoid the addresses that they allocate to
 * tasks.
 */
public final class AddressAllocator {
  /** The offset after the network address and the gateway of the default bridge. */
  static final int FIRST_OFFSET = 2;

  private AddressAllocator() {}

  /**
   * Returns a free address with prefix length, such as {@code 172.17.0.2/16}; empty if the network
   * has no subnet of that IP version.
   *
   * @param taken whether an address, without prefix length, is in use
   * @param requested the requested address; empty for any
   * @throws EngineException if the subnets are exhausted or the requested address is unavailable
   */
  public static Optional<String> next(
      Network network, boolean ipv6, Predicate<String> taken, String requested) {
    boolean overlay = Networks.OVERLAY.equals(network.getDriverState().getName());
    boolean exhausted = false;
    for (IpamConfig config : network.getIpam().getConfigsList()) {
      Cidr subnet = Cidr.parse(config.getSubnet()).orElse(null);
      if (subnet == null || subnet.ipv6() != ipv6) {
        continue;
      }
      Cidr range = Cidr.parse(config.getRange()).orElse(subnet);
      String gateway =
          config.getGateway().isEmpty()
              ? subnet.firstHost(range)
              : config.getGateway().split("/", 2)[0];
      Predicate<String> free =
          address ->
              !address.equals(gateway)
                  && !taken.test(address)
                  && !config.getReservedMap().containsValue(address);
      Optional<String> found = Optional.empty();
      if (requested.isEmpty()) {
        exhausted = true;
        found = subnet.hosts(range, overlay).filter(free).findFirst();
      } else if (subnet.contains(requested)) {
        found = Cidr.address(requested).map(Cidr::firstAddress).filter(free);
        if (found.isEmpty()) {
          throw new EngineException(403, "Address already in use");
        }
      }
      if (found.isPresent()) {
        return found.map(address -> address + "/" + subnet.prefix());
      }
    }
    if (!requested.isEmpty()) {
      throw new EngineException(
          400,
          "Invalid address %s: It does not belong to any of this network's subnets"
              .formatted(requested));
    } else if (exhausted) {
      throw ContainerErrors.noAddress(
          network.getSpec().getAnnotations().getName() + " (" + network.getId() + ")");
    }
    return Optional.empty();
  }
}
