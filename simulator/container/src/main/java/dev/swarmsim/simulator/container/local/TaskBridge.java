package dev.swarmsim.simulator.container.local;

import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.simulator.engine.Container;

/**
 * Connects the container of a task without networks to the default bridge, as the Engine does for
 * any container. Managers and other nodes do not see this attachment.
 */
final class TaskBridge {
  private final EngineHost host;

  TaskBridge(EngineHost host) {
    this.host = host;
  }

  /** Connects a task container that has just started, and returns its new state. */
  Container connect(Container container) {
    if (container.task().getNetworksCount() > 0) {
      return container;
    }
    Network bridge = host.networks().defaultBridge();
    var attachment = NetworkAttachment.newBuilder().setNetwork(bridge);
    host.containers().freeBridgeAddress(bridge.getId()).ifPresent(attachment::addAddresses);
    Container connected =
        container.with(container.task().toBuilder().addNetworks(attachment).build());
    host.containers().tasks().replace(connected);
    return connected;
  }
}
