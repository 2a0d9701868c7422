package dev.swarmsim.simulator.world.engine;

import dev.swarmsim.scheduler.mesh.Dns;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.host.LocalNetworks;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The overlays that a node takes part in. One comes when the managers say so, and goes when they
 * say so and no container here is on it any more: what is removed from the swarm stays listed on a
 * node whose tasks still end. The node's Engine tells of both.
 */
public final class NodeOverlays {
  private final EngineHost host;

  public NodeOverlays(EngineHost host) {
    this.host = host;
  }

  private LocalNetworks networks() {
    return host.networks();
  }

  /** The managers say on which overlays the node has an address. */
  public void attached(List<NetworkAttachment> attachments) {
    telling(() -> networks().attached(host.nowNanos(), attachments, this::isUsed));
  }

  /** A container has ended or gone, and with it its hold on its networks. */
  public void released() {
    if (networks().anyLeaving()) {
      telling(() -> networks().releaseLeaving(this::isUsed));
    }
  }

  private boolean isUsed(String networkId) {
    return host.containers().all().stream()
        .filter(container -> container.state().alive())
        .anyMatch(container -> !Dns.address(container.task(), networkId).isEmpty());
  }

  private void telling(Runnable change) {
    List<LocalNetworks.Overlay> before = networks().overlays();
    change.run();
    List<LocalNetworks.Overlay> after = networks().overlays();
    without(before, after).forEach(gone -> tell("destroy", gone, new TreeMap<>()));
    without(after, before).forEach(come -> tell("create", come, new TreeMap<>()));
  }

  private static List<Network> without(
      List<LocalNetworks.Overlay> some, List<LocalNetworks.Overlay> others) {
    return some.stream()
        .map(LocalNetworks.Overlay::network)
        .filter(
            network -> others.stream().noneMatch(o -> o.network().getId().equals(network.getId())))
        .toList();
  }

  /** A task's container takes up its addresses, or gives them up. */
  void tell(String action, Container container) {
    for (NetworkAttachment attachment : container.task().getNetworksList()) {
      var attributes = new TreeMap<String, String>();
      attributes.put("container", container.id());
      tell(action, attachment.getNetwork(), attributes);
    }
  }

  /** An Engine tells of overlays as of its own networks: to those at this node alone. */
  private void tell(String action, Network network, SortedMap<String, String> attributes) {
    attributes.put("name", network.getSpec().getAnnotations().getName());
    attributes.put("type", network.getDriverState().getName());
    host.events().publish("local", "network", action, network.getId(), attributes);
  }
}
