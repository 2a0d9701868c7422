package dev.swarmsim.scheduler.allocator;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.IpamConfig;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.List;
import java.util.Optional;

/** Address and port usage, recomputed from the stored objects. */
final class AllocationUsage {
  private final StoreView view;
  private final NetworkAllocator addresses;

  AllocationUsage(StoreView view) {
    this.view = view;
    this.addresses = new NetworkAllocator(view.cluster());
    view.all(ObjectKind.NETWORK).stream().filter(Networks::isAllocated).forEach(addresses::restore);
    var endpoints = new ServiceEndpoints(addresses, new PortAllocator());
    var tasks = new TaskAddresses(addresses);
    var nodes = new NodeAddresses(addresses);
    view.all(ObjectKind.NODE).forEach(nodes::restore);
    view.all(ObjectKind.SERVICE).forEach(endpoints::restore);
    view.all(ObjectKind.TASK).stream()
        .filter(task -> !TaskAddresses.isDead(task))
        .forEach(tasks::restore);
  }

  boolean isFull(Network network) {
    return addresses.isAllocated(network.getId())
        && !addresses.isNodeLocal(network.getId())
        && addresses.free(network.getId()) == 0;
  }

  Optional<AddressUsage> of(Network network) {
    String id = network.getId();
    return addresses.isAllocated(id) && !addresses.isNodeLocal(id)
        ? Optional.of(new AddressUsage(count(network).addresses(), addresses.free(id)))
        : Optional.empty();
  }

  /** Returns whether the address could be allocated. */
  boolean isFree(Network network, String address) {
    Optional<String> taken = addresses.allocateAddress(network.getId(), address);
    taken.ifPresent(given -> addresses.release(network.getId(), given));
    return taken.isPresent();
  }

  AllocationReason.NoAddress count(Network network) {
    String id = network.getId();
    var empty = new NetworkAllocator(Optional.empty());
    empty.restore(network);
    return new AllocationReason.NoAddress(
        ObjectKind.NETWORK.name(network),
        empty.free(id),
        view.all(ObjectKind.SERVICE).stream().filter(service -> hasVip(service, id)).count(),
        view.all(ObjectKind.TASK).stream().filter(task -> isOn(task, id)).count(),
        view.all(ObjectKind.NODE).stream().filter(node -> isOn(node, id)).count());
  }

  private static boolean hasVip(Service service, String networkId) {
    return service.getEndpoint().getVirtualIpsList().stream()
        .anyMatch(vip -> vip.getNetworkId().equals(networkId));
  }

  private static boolean isOn(Task task, String networkId) {
    return !TaskAddresses.isDead(task) && isOn(task.getNetworksList(), networkId);
  }

  private static boolean isOn(Node node, String networkId) {
    return isOn(node.getAttachmentsList(), networkId);
  }

  private static boolean isOn(List<NetworkAttachment> attachments, String networkId) {
    return attachments.stream()
        .anyMatch(attachment ->
            attachment.getNetwork().getId().equals(networkId)
                && attachment.getAddressesCount() > 0);
  }

  /** Returns the number of free ports in the dynamic range. */
  long portsLeft(PortConfig.Protocol protocol) {
    long taken =
        view.all(ObjectKind.SERVICE).stream()
            .flatMap(service -> service.getEndpoint().getPortsList().stream())
            .filter(port -> Networks.isIngress(port) && port.getProtocol() == protocol)
            .filter(port -> port.getPublishedPort() >= PortAllocator.FIRST)
            .filter(port -> port.getPublishedPort() <= PortAllocator.LAST)
            .count();
    return PortAllocator.LAST - PortAllocator.FIRST + 1 - taken;
  }

  /** Returns the reason why a network has no subnet. */
  String whyNoSubnet(Network waiting) {
    for (IpamConfig config : waiting.getSpec().getIpam().getConfigsList()) {
      Optional<Subnet> requested = Subnet.parse(config.getSubnet());
      for (Network other : view.all(ObjectKind.NETWORK)) {
        for (IpamConfig used : other.getIpam().getConfigsList()) {
          Optional<Subnet> taken = Subnet.parse(used.getSubnet());
          if (requested.isPresent() && taken.isPresent() && requested.get().overlaps(taken.get())) {
            return "its subnet %s overlaps %s of network %s"
                .formatted(requested.get(), taken.get(), ObjectKind.NETWORK.name(other));
          }
        }
      }
    }
    if (addresses.allocate(waiting).isPresent()) {
      return "no leader has processed the network yet";
    }
    List<String> pools =
        view.cluster().map(Cluster::getDefaultAddressPoolList).stream()
            .flatMap(List::stream)
            .toList();
    return "no subnet is left in the pools %s, or its VXLAN ID is in use"
        .formatted(String.join(", ", pools.isEmpty() ? SubnetPools.DEFAULT_POOLS : pools));
  }
}
