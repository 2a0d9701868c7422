package dev.swarmsim.simulator.swarm.world.traffic;

import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.simulator.container.MachineNetwork;
import dev.swarmsim.simulator.container.Route;
import dev.swarmsim.simulator.container.host.HostContainer;
import dev.swarmsim.simulator.container.local.ContainerServers;
import dev.swarmsim.simulator.container.tool.ContainerNetwork;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.json.ContainerSettings;
import dev.swarmsim.simulator.swarm.world.node.Environment;
import dev.swarmsim.simulator.swarm.world.node.Gossip;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import dev.swarmsim.simulator.swarm.world.node.Underlay;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** The connections that start on one machine. */
public final class MachineTraffic implements MachineNetwork {
  private static final long LOCAL_NANOS = 60_000;

  private final Environment world;
  private final IngressRouter router;
  private final Machine machine;

  /** The number of connections so far, by virtual address or name. */
  private final Map<String, Integer> turns = new TreeMap<>();

  private Optional<RandomGenerator> delays = Optional.empty();

  public MachineTraffic(Environment world, IngressRouter router, Machine machine) {
    this.world = world;
    this.router = router;
    this.machine = machine;
  }

  IngressRouter router() {
    return router;
  }

  /** The daemon transfers images, so its packets have the full size. */
  @Override
  public Route connect(String host, int port) {
    boolean local = host.equals("localhost") || host.startsWith("127.");
    Optional<Machine> entry = local ? Optional.of(machine) : world.machines().resolve(host);
    if (entry.isEmpty()) {
      return new Route.UnknownHost();
    }
    Route route = local ? connect(machine, port) : connectFromOutside(entry.get(), port);
    return route instanceof Route.Open open
            && !router.forwards(
                entry.get(), world.machines().named(open.node()), open, Integer.MAX_VALUE)
        ? new Route.Silent("large packets from " + open.node() + " are lost")
        : route;
  }

  /** Returns whether a host is another machine, and a fault keeps packets from its port. */
  public boolean losesPackets(String host, int port) {
    Underlay underlay = world.gossip().underlay();
    return world
        .machines()
        .resolve(host)
        .filter(server ->
            !server.powered()
                || !underlay.linked(machine, server, false)
                || underlay
                    .filters()
                    .firewall(machine.hostname(), server.hostname(), port)
                    .isPresent())
        .isPresent();
  }

  /** Connects to an address of a machine other than its loopback address. */
  Route connectFromOutside(Machine entry, int port) {
    Route route = connect(entry, port);
    return route instanceof Route.Open
            && IngressRouter.isLoopbackOnly(entry, PortConfig.Protocol.TCP, port)
        ? new Route.Closed()
        : route;
  }

  Route connect(Machine entry, int port) {
    return world.gossip().underlay().connects(machine, entry, port)
        ? router.route(entry, PortConfig.Protocol.TCP, port)
        : new Route.Silent(machine.hostname() + " cannot reach " + entry.hostname());
  }

  /** Connects to a published port, or else to a container on the machine's host network. */
  Route orOnHostNetwork(Machine entry, int port, Route published) {
    if (!(published instanceof Route.Closed)) {
      return published;
    }
    return entry.containers().active().stream()
        .filter(container ->
            container.state().alive() && new Neighbours(world, entry, container).isOn("host"))
        .map(container -> IngressRouter.to(entry, container, port))
        .filter(route -> route instanceof Route.Open open && ContainerServers.listens(open))
        .findFirst()
        .orElse(published);
  }

  @Override
  public ContainerNetwork outside() {
    return new HostTraffic(this, world, machine);
  }

  @Override
  public ContainerNetwork inside(Container container, String hostsFile) {
    Container owner =
        container
            .own()
            .flatMap(plan -> ContainerSettings.of(plan).sharedWith("NetworkMode"))
            .flatMap(machine.containers()::withId)
            .map(HostContainer::container)
            .orElse(container);
    return new ContainerTraffic(this, new Neighbours(world, machine, owner), hostsFile);
  }

  /** Connects to the next task behind a virtual address. */
  Route balance(String address, List<Gossip.Known> backends, int port) {
    return router.forward(machine, rotated(address, backends).getFirst(), port);
  }

  /** Returns a list that starts one element later on each call with the same key. */
  <T> List<T> rotated(String key, List<T> all) {
    var rotated = new ArrayList<>(all);
    if (all.size() > 1) {
      Collections.rotate(rotated, 1 - turns.merge(key, 1, Integer::sum));
    }
    return rotated;
  }

  /** Draws a round-trip time from a stream of its own, so that it does not affect swarm traffic. */
  long roundTripNanos(String node) {
    String own = machine.hostname();
    RandomGenerator random =
        delays.orElseGet(() -> world.streams().stream("container-traffic", own));
    delays = Optional.of(random);
    long local = LOCAL_NANOS + random.nextLong(LOCAL_NANOS);
    return node.equals(own)
        ? local
        : local
            + world.network().sampleDelayNanos(own, node, random)
            + world.network().sampleDelayNanos(node, own, random);
  }
}
