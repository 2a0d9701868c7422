package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.simulator.container.host.RemoteServers;
import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.FaultHolds;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.machine.MachineSoftware;
import dev.swarmsim.simulator.machine.NodeSoftware;
import dev.swarmsim.simulator.machine.net.LinkSet;
import dev.swarmsim.simulator.scenario.ClusterFacts;
import dev.swarmsim.simulator.scenario.ContainerFault;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.SiteFault;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Docker Swarm as the software of simulated machines. */
final class SwarmSoftware implements MachineSoftware {
  private final SimWorld world;

  private final ContainerInjector containers;

  SwarmSoftware(SimWorld world) {
    this.world = world;

    this.containers = new ContainerInjector(world.machines());
  }

  @Override
  public NodeSoftware node(String machine) {
    return new SwarmNode(world, world.machine(machine));
  }

  @Override
  public ClusterFacts targets() {
    return world.targets();
  }

  @Override
  public void changed() {
    world.changed();
  }

  @Override
  public void inject(Fault fault, Injection injection, FaultHolds holds) {
    switch (fault) {
      case ContainerFault container -> containers.inject(container, injection, holds);
      case NodeFault.Readdress(var target, var ip) ->
          readdress(target.names().getFirst(), ip, injection);
      case SiteFault.Firewall firewall -> world.site().firewall(firewall, injection);
      case SiteFault.Mtu mtu -> world.site().mtu(mtu, injection);
      case SiteFault.NfsDown(var target) ->
          world.site().serversDown(RemoteServers.Kind.NFS, target, injection, holds);
      case SiteFault.CollectorDown(var target) ->
          world.site().serversDown(RemoteServers.Kind.LOG_COLLECTOR, target, injection, holds);
      case SiteFault.Backup(var target, var name) ->
          world.backups().backUp(target.names().getFirst(), name, injection);
      case SiteFault.Restore(var target, var name) ->
          world.backups().restore(target.names().getFirst(), name, injection);
      default -> MachineSoftware.super.inject(fault, injection, holds);
    }
  }

  /**
   * Gives a machine an unused address and resets its connections. A worker reconnects from its new
   * address. A manager becomes unreachable, because SwarmKit never updates the address of a Raft
   * member ({@code reportNewAddress} in {@code raft.go} is unused).
   */
  private void readdress(String name, String ip, Injection injection) {
    Optional<Machine> owner = world.machines().resolve(ip);
    if (owner.isPresent()) {
      injection.miss(name, "%s already has the address %s".formatted(owner.get().hostname(), ip));
      return;
    }
    world.machine(name).ip().change(ip);
    var effect = new FaultEffect.Readdressed(name, ip);
    injection.add(effect);
    injection.log(effect.describe());
    world.changed();
    world.names().forEach(other -> world.network().reset(name, other));
  }

  /** Returns whether one of the links carries an overlay network. */
  @Override
  public boolean connectsContainers(LinkSet links) {
    var hosts = new TreeMap<String, Set<String>>();
    var published = new TreeSet<String>();
    var members = new ArrayList<String>();
    for (Machine machine : world.machines().all()) {
      if (machine.powered() && machine.saved().isPresent()) {
        members.add(machine.hostname());
        for (Network network : overlaysInUse(machine)) {
          (Networks.isIngress(network)
                  ? published
                  : hosts.computeIfAbsent(network.getId(), _ -> new TreeSet<>()))
              .add(machine.hostname());
        }
      }
    }
    // Every node of the swarm forwards published ports.
    LinkSet overlay = links.none().addBetween(members, published).addBetween(published, members);
    hosts.values().forEach(names -> overlay.addBetween(names, names));
    return !overlay.intersection(links).isEmpty();
  }

  static List<Network> overlaysInUse(Machine machine) {
    return machine.containers().active().stream()
        .filter(container -> container.state().alive())
        .flatMap(container -> container.task().getNetworksList().stream())
        .map(NetworkAttachment::getNetwork)
        .filter(network -> Networks.OVERLAY.equals(network.getDriverState().getName()))
        .toList();
  }
}
