package dev.swarmsim.simulator.host;

import dev.swarmsim.scheduler.allocator.Subnet;
import dev.swarmsim.scheduler.model.IpamConfig;
import dev.swarmsim.scheduler.model.Network;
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
  /** The offset after the network address and the gateway, even if none is configured. */
  static final int FIRST_OFFSET = 2;

  private AddressAllocator() {}

  /**
   * Returns a free address with prefix length, such as {@code 172.17.0.2/16}, or an empty string if
   * the network has no subnet.
   *
   * @param taken whether an address, without prefix length, is in use
   * @param requested the requested address; empty for any
   * @return empty if the subnet is exhausted or the requested address is unavailable
   */
  public static Optional<String> next(
      Network network, Predicate<String> taken, String requested, boolean overlay) {
    if (network.getIpam().getConfigsCount() == 0) {
      return Optional.of("");
    }
    IpamConfig config = network.getIpam().getConfigs(0);
    Optional<Subnet> subnet = Subnet.parse(config.getSubnet());
    if (subnet.isEmpty()) {
      return Optional.of("");
    }
    if (!requested.isEmpty()) {
      boolean free = subnet.get().contains(requested) && !taken.test(requested);
      return free ? Optional.of(requested + "/" + subnet.get().prefix()) : Optional.empty();
    }
    return search(subnet.get(), config, taken, overlay);
  }

  private static Optional<String> search(
      Subnet subnet, IpamConfig config, Predicate<String> taken, boolean overlay) {
    Subnet range = Subnet.parse(config.getRange()).filter(subnet::contains).orElse(subnet);
    long first =
        Math.max(range.base() - subnet.base(), config.getGateway().isEmpty() ? FIRST_OFFSET : 1);
    long last = Math.min(range.base() - subnet.base() + range.size() - 1, subnet.size() - 2);
    for (long step = 0; step <= last - first; step++) {
      String address = subnet.address(overlay ? last - step : first + step);
      String bare = address.substring(0, address.indexOf('/'));
      if (!taken.test(bare)
          && !bare.equals(config.getGateway())
          && !config.getReservedMap().containsValue(bare)) {
        return Optional.of(address);
      }
    }
    return Optional.empty();
  }
}
