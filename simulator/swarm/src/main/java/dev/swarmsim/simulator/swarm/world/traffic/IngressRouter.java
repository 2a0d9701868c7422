package dev.swarmsim.simulator.swarm.world.traffic;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.mesh.RoutingMesh;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.placement.HostModePort;
import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.container.Route;
import dev.swarmsim.simulator.container.host.StandaloneContainer;
import dev.swarmsim.simulator.container.local.ContainerServers;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.machine.net.PacketFilters;
import dev.swarmsim.simulator.machine.net.PacketRule;
import dev.swarmsim.simulator.swarm.world.node.Gossip;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Routes connections to published ports and balances them over the tasks that a node knows. */
public final class IngressRouter {
  private final Gossip gossip;
  private final TreeMap<String, RoutingMesh> balancers = new TreeMap<>();

  public IngressRouter(Gossip gossip) {
    this.gossip = gossip;
  }

  /** Opens a connection to a port of a machine. */
  public Route route(Machine entry, PortConfig.Protocol protocol, int port) {
    return local(entry, protocol, port)
        .orElseGet(() -> {
          List<Gossip.Known> known = gossip.known(entry);
          return balancers
              .computeIfAbsent(entry.hostname(), _ -> new RoutingMesh())
              .next(known.stream().map(Gossip.Known::task).toList(), protocol, port)
              .flatMap(
                  task -> known.stream().filter(backend -> backend.task().equals(task)).findFirst())
              .flatMap(backend ->
                  ingress(backend, protocol, port).map(target -> forward(entry, backend, target)))
              .orElseGet(Route.Closed::new);
        });
  }

  /** Returns whether a connection would reach a container, whichever backend is chosen. */
  public boolean serves(Machine entry, PortConfig.Protocol protocol, int port) {
    List<Route> routes =
        local(entry, protocol, port)
            .map(List::of)
            .orElseGet(() ->
                gossip.observed(entry).stream()
                    .flatMap(backend ->
                        ingress(backend, protocol, port)
                            .map(target -> forward(entry, backend, target, this::tunnelIsOpen))
                            .stream())
                    .toList());
    return !routes.isEmpty() && routes.stream().allMatch(Route.Open.class::isInstance);
  }

  /**
   * Returns where successive connections to a TCP port of a machine would end, without opening one:
   * neither the machine's round robin nor any counter moves.
   *
   * @param cursor the caller's own position in the round robin
   * @param max the most connections; with more backends, they are spread evenly over all
   */
  public List<Visit> preview(Machine entry, int port, int cursor, int max) {
    var protocol = PortConfig.Protocol.TCP;
    Optional<Route> local = local(entry, protocol, port);
    if (local.isPresent()) {
      String task =
          local.get() instanceof Route.Open open
              ? ContainerServers.name(open.container().container().orElseThrow())
              : "";
      return List.of(visit(entry, entry, task, local.get()));
    }
    List<Gossip.Known> backends =
        gossip.observed(entry).stream()
            .filter(backend -> ingress(backend, protocol, port).isPresent())
            .toList();
    if (backends.isEmpty()) {
      return List.of(
          new Visit(entry.hostname(), "", "", entry.hostname() + " knows no task for this port"));
    }
    int count = Math.min(max, backends.size());
    return IntStream.range(0, count)
        .mapToObj(turn ->
            backends.get(
                (int) ((cursor + (long) turn * backends.size() / count) % backends.size())))
        .map(backend ->
            visit(
                entry,
                backend.owner(),
                ContainerServers.name(backend.task()),
                forward(
                    entry,
                    backend,
                    ingress(backend, protocol, port).orElseThrow(),
                    this::tunnelIsOpen)))
        .toList();
  }

  /** Returns where a TCP port of the mesh leads for some tasks of a machine that can be reached. */
  List<Route> routesTo(Machine owner, List<Task> tasks, int port) {
    var routes = new ArrayList<Route>();
    for (Task task : tasks) {
      var backend = new Gossip.Known(task, owner);
      ingress(backend, PortConfig.Protocol.TCP, port)
          .ifPresent(target -> routes.add(forward(owner, backend, target, (_, _) -> true)));
    }
    return routes;
  }

  private boolean tunnelIsOpen(Machine from, Machine to) {
    return gossip.tunnels(from, to, false);
  }

  private static Visit visit(Machine entry, Machine owner, String task, Route route) {
    return new Visit(
        entry.hostname(),
        owner.hostname(),
        task,
        route instanceof Route.Silent silent ? silent.why() : "");
  }

  /** Sends an IP packet over an overlay network, and returns whether it fits through the path. */
  boolean carries(Machine from, Machine to, Network overlay, int packetBytes) {
    Optional<PacketRule> limit = gossip.underlay().mtuInTheWay(from, to, overlay, packetBytes);
    limit.ifPresent(PacketRule::drop);
    return limit.isEmpty();
  }

  /**
   * Returns whether the ingress network carries this much data of a connection to a published port.
   */
  public boolean forwards(Machine entry, Machine owner, Route.Open open, int dataBytes) {
    return open.container().task().getNetworksList().stream()
        .map(NetworkAttachment::getNetwork)
        .filter(Networks::isIngress)
        .allMatch(
            ingress -> carries(entry, owner, ingress, PacketFilters.tcpPacketBytes(dataBytes)));
  }

  /** Returns whether a port is published only on the loopback interface of a machine. */
  public static boolean isLoopbackOnly(Machine entry, PortConfig.Protocol protocol, int port) {
    List<String> addresses =
        entry
            .containers()
            .standalone()
            .active()
            .bindings(new HostModePort(protocol, port))
            .map(PortConfig::getHostIp)
            .toList();
    return !addresses.isEmpty()
        && addresses.stream()
            .allMatch(address -> address.startsWith("127.") || address.equals("::1"));
  }

  /** Returns the route if the machine decides it without the routing mesh. */
  Optional<Route> local(Machine entry, PortConfig.Protocol protocol, int port) {
    if (!entry.powered()) {
      return Optional.of(new Route.Silent(entry.hostname() + " has no power"));
    }
    for (StandaloneContainer standalone : entry.containers().standalone().all()) {
      Optional<Integer> target =
          target(standalone.container().hostPorts().stream(), protocol, port);
      if (target.isPresent() && standalone.lifecycle().runs()) {
        return Optional.of(to(entry, standalone.container(), target.get()));
      }
    }
    for (Task task : Gossip.serving(entry)) {
      Optional<Integer> target =
          target(RoutingMesh.ports(task, PortConfig.PublishMode.HOST), protocol, port);
      if (target.isPresent()) {
        return Optional.of(forward(entry, new Gossip.Known(task, entry), target.get()));
      }
    }
    return Optional.empty();
  }

  /** Returns the task's port behind a port of the routing mesh. */
  private static Optional<Integer> ingress(
      Gossip.Known backend, PortConfig.Protocol protocol, int port) {
    return target(
        RoutingMesh.ports(backend.task(), PortConfig.PublishMode.INGRESS), protocol, port);
  }

  private static Optional<Integer> target(
      Stream<PortConfig> ports, PortConfig.Protocol protocol, int published) {
    return ports
        .filter(port -> port.getProtocol() == protocol && port.getPublishedPort() == published)
        .map(PortConfig::getTargetPort)
        .findFirst();
  }

  /** Forwards a connection to a task, which may be gone without the entry node knowing it. */
  Route forward(Machine entry, Gossip.Known backend, int port) {
    return forward(entry, backend, port, (from, to) -> gossip.tunnels(from, to, true));
  }

  private static Route forward(
      Machine entry, Gossip.Known backend, int port, BiPredicate<Machine, Machine> link) {
    Machine owner = backend.owner();
    String id = backend.task().getId();
    if (!owner.powered()) {
      return stale(entry, backend, "has no power");
    }
    if (!link.test(entry, owner)) {
      return stale(entry, backend, "it cannot reach");
    }
    return Gossip.serving(owner).stream().anyMatch(task -> task.getId().equals(id))
        ? to(owner, owner.containers().tasks().of(id).orElseThrow(), port)
        : stale(entry, backend, "has ended");
  }

  private static Route stale(Machine entry, Gossip.Known backend, String problem) {
    return new Route.Silent(
        "%s still sends to %s on %s, which %s"
            .formatted(
                entry.hostname(),
                ContainerServers.name(backend.task()),
                backend.owner().hostname(),
                problem));
  }

  static Route to(Machine owner, Container container, int port) {
    ContainerLifecycle lifecycle =
        owner.containers().withId(container.id()).orElseThrow().lifecycle();
    boolean paused = container.state() == Container.State.PAUSED;
    return paused || lifecycle.hangs()
        ? new Route.Silent(
            "%s on %s %s"
                .formatted(container.name(), owner.hostname(), paused ? "is paused" : "hangs"))
        : new Route.Open(lifecycle, owner.hostname(), port);
  }
}
