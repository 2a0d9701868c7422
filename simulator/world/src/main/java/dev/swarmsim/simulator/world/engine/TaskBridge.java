package dev.swarmsim.simulator.world.engine;

import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.host.AddressAllocator;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Connects the container of a task without networks to the default bridge, as the Engine does for
 * any container. Managers and other nodes do not see this attachment.
 */
final class TaskBridge {
  private static final String NAME = "bridge";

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
    AddressAllocator.next(bridge, taken(bridge.getId()), "", false)
        .ifPresent(attachment::addAddresses);
    Container connected =
        container.with(container.task().toBuilder().addNetworks(attachment).build());
    host.containers()
        .tasks()
        .withId(container.id())
        .orElseThrow()
        .lifecycle()
        .edit(known -> connected);
    return connected;
  }

  private SortedSet<String> taken(String bridgeId) {
    var taken = new TreeSet<String>();
    for (Container container : host.containers().active()) {
      for (NetworkAttachment at : container.task().getNetworksList()) {
        boolean holds = at.getNetwork().getId().equals(bridgeId);
        if (holds && at.getAddressesCount() > 0) {
          taken.add(at.getAddresses(0).split("/", 2)[0]);
        }
      }
    }
    return taken;
  }
}
