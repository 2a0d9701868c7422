package dev.swarmsim.simulator.world;

import dev.swarmsim.scheduler.mesh.Dns;
import dev.swarmsim.scheduler.mesh.RoutingMesh;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.host.StandaloneContainer;
import dev.swarmsim.simulator.world.node.Gossip;
import dev.swarmsim.simulator.world.node.Machine;
import dev.swarmsim.simulator.world.node.Machines;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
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
  private final TreeMap<String, RoutingMesh> balancers = new TreeMap<>();

  Mesh(Machines machines, Gossip gossip) {
    this.machines = machines;
    this.gossip = gossip;
  }

  /**
   * Opens a connection to a port of a node, from outside the swarm.
   *
   * @param node the machine's name; it is reachable as long as it has power
   */
  public Answer request(String node, PortConfig.Protocol protocol, int port) {
    Machine entry = machines.named(node);
    if (!entry.powered()) {
      return new Answer.Silent(node + " has no power");
    }
    Optional<Container> standalone = standalone(entry, protocol, port);
    if (standalone.isPresent()) {
      return served(standalone.get(), entry);
    }
    Optional<Task> own = onHost(entry, protocol, port);
    if (own.isPresent()) {
      return served(own.get(), entry);
    }
    List<Gossip.Known> known = gossip.known(entry);
    return balancers
        .computeIfAbsent(node, name -> new RoutingMesh())
        .next(known.stream().map(Gossip.Known::task).toList(), protocol, port)
        .map(backend -> forward(entry, backend, known))
        .orElseGet(Answer.Refused::new);
  }

  private static Stream<Container> standalone(Machine machine) {
    return machine.containers().standalone().all().stream()
        .map(StandaloneContainer::container)
        .filter(container -> container.state().alive());
  }

  private static Optional<Container> standalone(
      Machine machine, PortConfig.Protocol protocol, int port) {
    return standalone(machine)
        .filter(container -> hostPorts(container, protocol).contains(port))
        .findFirst();
  }

  private static List<Integer> hostPorts(Container container, PortConfig.Protocol protocol) {
    return container.hostPorts().stream()
        .filter(port -> port.getProtocol() == protocol)
        .map(PortConfig::getPublishedPort)
        .toList();
  }

  private static Optional<Task> onHost(Machine entry, PortConfig.Protocol protocol, int port) {
    return Gossip.serving(entry).stream()
        .filter(task -> RoutingMesh.publishes(task, protocol, port, PortConfig.PublishMode.HOST))
        .findFirst();
  }

  private Answer forward(Machine entry, Task backend, List<Gossip.Known> known) {
    Machine owner =
        known.stream()
            .filter(candidate -> candidate.task().equals(backend))
            .map(Gossip.Known::owner)
            .findFirst()
            .orElseThrow();
    if (!owner.powered()) {
      return new Answer.Silent(
          "%s still sends to %s on %s, which has no power"
              .formatted(entry.hostname(), name(backend), owner.hostname()));
    }
    if (!gossip.connected(entry, owner)) {
      return new Answer.Silent(
          "%s still sends to %s on %s, which it cannot reach"
              .formatted(entry.hostname(), name(backend), owner.hostname()));
    }
    boolean runs =
        Gossip.serving(owner).stream().anyMatch(task -> task.getId().equals(backend.getId()));
    return runs
        ? served(backend, owner)
        : new Answer.Silent(
            "%s still sends to %s on %s, which has ended"
                .formatted(entry.hostname(), name(backend), owner.hostname()));
  }

  private static Answer served(Container container, Machine owner) {
    return container.state() == Container.State.PAUSED
        ? new Answer.Silent("%s on %s is paused".formatted(container.name(), owner.hostname()))
        : new Answer.Served(
            container.name(),
            owner.hostname(),
            container.task().getSpec().getContainer().getImage());
  }

  private static Answer served(Task task, Machine owner) {
    return new Answer.Served(
        name(task), owner.hostname(), task.getSpec().getContainer().getImage());
  }

  /** Returns a name such as {@code web.1}; a global task has its node's id instead of a slot. */
  private static String name(Task task) {
    String container = Dns.containerName(task);
    return container.substring(0, container.lastIndexOf('.'));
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

  /** Returns whether a request to this port is served now, whichever backend is chosen. */
  public boolean answers(String node, PortConfig.Protocol protocol, int port) {
    Machine entry = machines.named(node);
    if (!entry.powered()) {
      return false;
    }
    Optional<Container> standalone = standalone(entry, protocol, port);
    if (standalone.isPresent()) {
      return served(standalone.get(), entry) instanceof Answer.Served;
    }
    if (onHost(entry, protocol, port).isPresent()) {
      return true;
    }
    List<Gossip.Known> known = gossip.known(entry);
    List<Task> backends =
        RoutingMesh.backends(known.stream().map(Gossip.Known::task).toList(), protocol, port);
    return !backends.isEmpty()
        && backends.stream().allMatch(task -> forward(entry, task, known) instanceof Answer.Served);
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
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "no container of " + asker + " runs on " + node + " to resolve the name"));
    return Dns.resolve(gossip.known(machine).stream().map(Gossip.Known::task).toList(), task, name);
  }
}
