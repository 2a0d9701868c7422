package dev.swarmsim.simulator.container.local;

import dev.swarmsim.scheduler.mesh.Dns;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.simulator.container.host.LocalNetworks;
import dev.swarmsim.simulator.container.host.StandaloneContainer;
import java.util.List;
import java.util.TreeMap;

/**
 * Creates and removes a node's overlay networks and publishes their events.
 *
 * <p>An overlay is created when the managers attach the node. It is removed when they have detached
 * the node and no local container uses it, so a removed network stays listed while its tasks are
 * stopping.
 */
public final class NodeOverlays {
  private final EngineHost host;

  public NodeOverlays(EngineHost host) {
    this.host = host;
  }

  private LocalNetworks networks() {
    return host.networks();
  }

  /** Applies the node's network attachments as sent by the managers. */
  public void attached(List<NetworkAttachment> attachments) {
    publishChanges(() -> networks().attached(host.nowNanos(), attachments, this::isUsed));
  }

  /** Removes detached overlays that are unused after a container has exited or been removed. */
  public void released() {
    if (networks().anyLeaving()) {
      publishChanges(() -> networks().releaseLeaving(this::isUsed));
    }
  }

  private boolean isUsed(String networkId) {
    return host.containers().tasks().active().usesNetwork(networkId)
        || host.containers().standalone().all().stream()
            .map(StandaloneContainer::container)
            .filter(container -> container.state().alive())
            .anyMatch(container -> !Dns.address(container.task(), networkId).isEmpty());
  }

  private void publishChanges(Runnable change) {
    List<LocalNetworks.Overlay> before = networks().overlays();
    change.run();
    List<LocalNetworks.Overlay> after = networks().overlays();
    if (before.equals(after)) {
      return;
    }
    without(before, after).forEach(gone -> publish("destroy", gone));
    without(after, before).forEach(added -> publish("create", added));
  }

  private static List<Network> without(
      List<LocalNetworks.Overlay> some, List<LocalNetworks.Overlay> excluded) {
    return some.stream()
        .map(LocalNetworks.Overlay::network)
        .filter(network ->
            excluded.stream().noneMatch(o -> o.network().getId().equals(network.getId())))
        .toList();
  }

  /** Publishes an overlay event with local scope, as for a local network. */
  private void publish(String action, Network network) {
    var attributes = new TreeMap<String, String>();
    attributes.put("name", network.getSpec().getAnnotations().getName());
    attributes.put("type", network.getDriverState().getName());
    host.events().publish("local", "network", action, network.getId(), attributes);
  }
}
