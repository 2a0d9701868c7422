package dev.swarmsim.simulator.world.engine;

import dev.swarmsim.scheduler.allocator.Subnet;
import dev.swarmsim.scheduler.mesh.Dns;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.host.ActiveTaskIndex;
import dev.swarmsim.simulator.host.LocalNetworks;
import dev.swarmsim.simulator.host.StandaloneContainer;
import java.util.BitSet;
import java.util.Optional;

/**
 * Connects the container of a task without networks to the default bridge, as the Engine does for
 * any container. Managers and other nodes do not see this attachment.
 */
final class TaskBridge {
  private static final String NAME = "bridge";

  /** The offset after the network address and the gateway. */
  private static final int FIRST_OFFSET = 2;

  private final EngineHost host;

  TaskBridge(EngineHost host) {
    this.host = host;
  }

  /** Connects a task container that has just started, and returns its new state. */
  Container connect(Container container) {
    if (container.task().getNetworksCount() > 0) {
      return container;
    }
    Network bridge =
        host.networks().own().stream()
            .filter(network -> network.getSpec().getAnnotations().getName().equals(NAME))
            .findFirst()
            .orElseThrow();
    var attachment = NetworkAttachment.newBuilder().setNetwork(bridge);
    freeAddress(bridge.getId()).ifPresent(attachment::addAddresses);
    Container connected =
        container.with(container.task().toBuilder().addNetworks(attachment).build());
    host.containers().tasks().replace(connected);
    return connected;
  }

  /** Returns the lowest free address; empty if the subnet is exhausted. */
  private Optional<String> freeAddress(String bridgeId) {
    Subnet subnet = LocalNetworks.BRIDGE_SUBNET;
    var standalone = new BitSet();
    for (StandaloneContainer own : host.containers().standalone().all()) {
      if (own.lifecycle().isActive()) {
        subnet
            .offset(Dns.address(own.container().task(), bridgeId))
            .ifPresent(at -> standalone.set((int) at));
      }
    }
    ActiveTaskIndex tasks = host.containers().tasks().active();
    int offset = tasks.freeBridgeOffset(bridgeId, FIRST_OFFSET);
    while (standalone.get(offset)) {
      offset = tasks.freeBridgeOffset(bridgeId, offset + 1);
    }
    return offset < subnet.size() - 1 ? Optional.of(subnet.address(offset)) : Optional.empty();
  }
}
