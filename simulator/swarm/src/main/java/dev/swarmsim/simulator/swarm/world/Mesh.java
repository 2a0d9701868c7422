package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.scheduler.mesh.Dns;
import dev.swarmsim.scheduler.mesh.RoutingMesh;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.container.Route;
import dev.swarmsim.simulator.container.host.StandaloneContainer;
import dev.swarmsim.simulator.container.local.ContainerServers;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.machine.net.PacketFilters;
import dev.swarmsim.simulator.machine.net.PacketRule;
import dev.swarmsim.simulator.swarm.world.node.Gossip;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import dev.swarmsim.simulator.swarm.world.node.Machines;
import dev.swarmsim.simulator.swarm.world.traffic.IngressRouter;
import dev.swarmsim.simulator.swarm.world.traffic.MeshAnswers;
import dev.swarmsim.simulator.swarm.world.traffic.Visit;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The routing mesh and DNS as clients see them: requests to published ports, and name lookups in
 * containers. Each node uses its own, possibly stale, view of the tasks.
 *
 * <p>Every running container responds on all ports of its service, regardless of its image.
 */
public final class Mesh {
  private final Machines machines;
  private final Gossip gossip;
  private final IngressRouter router;

  Mesh(Machines machines, Gossip gossip) {
    this.machines = machines;
    this.gossip = gossip;
    this.router = new IngressRouter(gossip);
  }

  MeshAnswers answersAt(int port) {
    return new MeshAnswers(machines, gossip, router, port);
  }

  IngressRouter router() {
    return router;
  }

  /** Opens a connection as {@link #request} does, and returns the container that it reaches. */
  public Route route(String node, PortConfig.Protocol protocol, int port) {
    Optional<PacketRule> firewall =
        gossip.underlay().filters().firewall(PacketFilters.OUTSIDE, node, port);
    firewall.ifPresent(PacketRule::drop);
    return firewall.isPresent()
        ? new Route.Silent(dropped(node))
        : router.route(machines.named(node), protocol, port);
  }

  private static String dropped(String node) {
    return "no packet reaches this port of " + node;
  }

  private boolean isClosed(String node, int port) {
    return gossip.underlay().filters().firewall(PacketFilters.OUTSIDE, node, port).isPresent();
  }

  /**
   * Returns whether so many bytes pass between a node and the container to which it has routed a
   * connection.
   */
  public boolean carries(String node, Route.Open route, int bytes) {
    return router.forwards(machines.named(node), machines.named(route.node()), route, bytes);
  }

  /**
   * Opens a connection to a port of a node, from outside the swarm.
   *
   * @param node the machine's name; it is reachable as long as it has power
   */
  public Answer request(String node, PortConfig.Protocol protocol, int port) {
    Route route =
        IngressRouter.isLoopbackOnly(machines.named(node), protocol, port)
            ? new Route.Closed()
            : route(node, protocol, port);
    if (route instanceof Route.Open open) {
      Container container = open.container().container().orElseThrow();
      return new Answer.Served(
          ContainerServers.name(container),
          open.node(),
          container.task().getSpec().getContainer().getImage());
    }
    return route instanceof Route.Silent silent
        ? new Answer.Silent(silent.why())
        : new Answer.Refused();
  }

  private static Stream<Container> standalone(Machine machine) {
    return machine.containers().standalone().all().stream()
        .map(StandaloneContainer::container)
        .filter(container -> container.state().alive());
  }

  private static List<Integer> hostPorts(Container container, PortConfig.Protocol protocol) {
    return container.hostPorts().stream()
        .filter(port -> port.getProtocol() == protocol)
        .map(PortConfig::getPublishedPort)
        .toList();
  }

  /** Returns the TCP ports that a node publishes for the tasks known to it. */
  public SortedSet<Integer> ports(String node) {
    Machine entry = machines.named(node);
    var ports = new TreeSet<Integer>();
    if (entry.powered()) {
      gossip
          .known(entry)
          .forEach(known -> add(known.task(), PortConfig.PublishMode.INGRESS, ports));
      Gossip.serving(entry).forEach(task -> add(task, PortConfig.PublishMode.HOST, ports));
    }
    return ports;
  }

  /** Returns the TCP ports that the standalone containers of a node publish. */
  public SortedSet<Integer> standalonePorts(String node) {
    var ports = new TreeSet<Integer>();
    standalone(machines.named(node))
        .forEach(container -> ports.addAll(hostPorts(container, PortConfig.Protocol.TCP)));
    return ports;
  }

  private static void add(Task task, PortConfig.PublishMode mode, SortedSet<Integer> ports) {
    RoutingMesh.ports(task, mode)
        .filter(port -> port.getProtocol() == PortConfig.Protocol.TCP)
        .forEach(port -> ports.add(port.getPublishedPort()));
  }

  /** Returns where requests to a TCP port would end; see {@link IngressRouter#preview}. */
  public List<Visit> preview(String node, int port, int cursor, int max) {
    return isClosed(node, port)
        ? List.of(new Visit(node, "", "", dropped(node)))
        : router.preview(machines.named(node), port, cursor, max);
  }

  /** Returns whether a request to this port is served now, whichever backend is chosen. */
  public boolean answers(String node, PortConfig.Protocol protocol, int port) {
    return !isClosed(node, port)
        && !IngressRouter.isLoopbackOnly(machines.named(node), protocol, port)
        && router.serves(machines.named(node), protocol, port);
  }

  /**
   * Resolves a DNS name inside a running container.
   *
   * @param node the node that runs the container
   * @param asker the container's service, its slot such as {@code web.1}, or its full name
   * @return the addresses; empty if the name is unknown there
   * @throws IllegalArgumentException if no such container runs on the node
   */
  public List<String> resolve(String node, String asker, String name) {
    Machine machine = machines.named(node);
    Task task =
        Gossip.serving(machine).stream()
            .filter(own -> (Dns.containerName(own) + ".").startsWith(asker + "."))
            .findFirst()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "no container of " + asker + " runs on " + node + " to resolve the name"));
    return Dns.resolve(gossip.known(machine).stream().map(Gossip.Known::task).toList(), task, name);
  }
}
