package dev.swarmsim.simulator.check;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.simulator.engine.Container;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The part of unique-ports and unique-addresses that covers what Engines allocate, which is not in
 * the store. It also applies to machines outside a swarm.
 *
 * <p>The overlay addresses of two tasks are not compared here: the managers may reuse the address
 * of a task that still runs on an unreachable node.
 */
final class EndpointConflicts {
  private EndpointConflicts() {}

  /** Reports each host port and address that the container shares with another running one. */
  static void check(ContainerAttachment event, Consumer<Violation> violations) {
    Container container = event.container();
    compare("unique-ports", event, event.onNode(), EndpointConflicts::ports, violations);
    compare(
        "unique-addresses",
        event,
        container.isOwn() ? event.everywhere() : event.onNode(),
        holder -> addresses(holder, container.isOwn()),
        violations);
  }

  private static void compare(
      String check,
      ContainerAttachment event,
      Supplier<List<Container>> peers,
      Function<Container, List<String>> endpoints,
      Consumer<Violation> violations) {
    Container container = event.container();
    List<String> own = endpoints.apply(container);
    if (own.isEmpty()) {
      return;
    }
    for (Container peer : peers.get()) {
      if (peer.state().alive() && !peer.id().equals(container.id())) {
        endpoints.apply(peer).stream()
            .filter(own::contains)
            .map(shared ->
                "container %s on %s shares %s with container %s"
                    .formatted(container.name(), event.node(), shared, peer.name()))
            .forEach(text -> violations.accept(new Violation(check, event.timeNanos(), text)));
      }
    }
  }

  private static List<String> ports(Container container) {
    return container.hostPorts().stream()
        .map(port ->
            "host port "
                + (port.getHostIp().isEmpty() ? "" : port.getHostIp() + ":")
                + port.getPublishedPort()
                + "/"
                + port.getProtocol())
        .toList();
  }

  private static List<String> addresses(Container container, boolean withOverlays) {
    var addresses = new ArrayList<String>();
    for (NetworkAttachment attachment : container.task().getNetworksList()) {
      Network network = attachment.getNetwork();
      if (withOverlays || !network.getDriverState().getName().equals(Networks.OVERLAY)) {
        for (String address : attachment.getAddressesList()) {
          if (!address.isEmpty()) {
            addresses.add("address " + address.split("/", 2)[0] + " of network " + network.getId());
          }
        }
      }
    }
    return addresses;
  }
}
