package dev.swarmsim.simulator.engine.imported;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.allocator.Subnet;
import dev.swarmsim.scheduler.model.IpamConfig;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Gives each node an address in the ingress network and in the overlay networks of its tasks. The
 * API does not show them, and without them a full subnet would seem to have room.
 */
final class BalancerAddresses {
  private BalancerAddresses() {}

  static void addTo(StoreSnapshot.Builder all) {
    var taken = new HashSet<List<String>>();
    var attached = new HashSet<List<String>>();
    all.getServicesList()
        .forEach(service ->
            service
                .getEndpoint()
                .getVirtualIpsList()
                .forEach(ip -> taken.add(List.of(ip.getNetworkId(), ip.getAddress()))));
    for (Task task : all.getTasksList()) {
      if (task.getStatus().getStateValue() <= TaskState.RUNNING_VALUE
          || task.getDesiredStateValue() <= TaskState.RUNNING_VALUE) {
        for (NetworkAttachment attachment : task.getNetworksList()) {
          String id = attachment.getNetwork().getId();
          attached.add(List.of(id, task.getNodeId()));
          attachment.getAddressesList().forEach(address -> taken.add(List.of(id, address)));
        }
      }
    }
    for (Network network : all.getNetworksList()) {
      List<Node.Builder> nodes =
          all.getNodesBuilderList().stream()
              .filter(node ->
                  Networks.isIngress(network)
                      || attached.contains(List.of(network.getId(), node.getId())))
              .toList();
      List<String> free =
          network.getIpam().getConfigsList().stream()
              .filter(_ -> !Networks.isNodeLocal(network.getSpec()))
              .flatMap(BalancerAddresses::addresses)
              .filter(address -> !taken.contains(List.of(network.getId(), address)))
              .limit(nodes.size())
              .toList();
      for (int i = 0; i < free.size(); i++) {
        nodes.get(i).addAttachmentsBuilder().setNetwork(network).addAddresses(free.get(i));
      }
    }
  }

  /** Returns the usable addresses in CIDR notation; none for IPv6. */
  private static Stream<String> addresses(IpamConfig config) {
    Optional<Subnet> parsed = Subnet.parse(config.getSubnet());
    if (parsed.isEmpty()) {
      return Stream.empty();
    }
    Subnet range = Subnet.parse(config.getRange()).orElse(parsed.get());
    return LongStream.range(config.getGateway().isEmpty() ? 2 : 1, range.size() - 1)
        .mapToObj(offset -> new Subnet(range.base() + offset, parsed.get().prefix()).toString())
        .filter(address -> !address.startsWith(config.getGateway() + "/"));
  }
}
