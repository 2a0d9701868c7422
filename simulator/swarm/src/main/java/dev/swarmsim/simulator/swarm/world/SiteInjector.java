package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.simulator.container.host.RemoteServers;
import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.FaultHolds;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.machine.fault.FilterInjector;
import dev.swarmsim.simulator.machine.net.LinkSet;
import dev.swarmsim.simulator.machine.net.PacketRule;
import dev.swarmsim.simulator.scenario.SiteFault;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import dev.swarmsim.simulator.swarm.world.node.Machines;
import dev.swarmsim.simulator.swarm.world.node.Underlay;
import java.util.List;
import java.util.Optional;

/**
 * Applies firewalls, MTUs and outages of servers.
 *
 * <p>Most of their traffic is computed, and asks the {@link Underlay}. Only the swarm port carries
 * messages. Workers open all their connections themselves, so a firewall filters the links to a
 * node only while that is a manager.
 */
final class SiteInjector {
  private record ServerMissed(String machine, long containers) implements FaultEffect {
    @Override
    public String describe() {
      return "%s on %s missed the server"
          .formatted(FaultEffect.count(containers, "container"), machine);
    }
  }

  private final Infrastructure infrastructure;
  private final Machines machines;
  private final Underlay underlay;
  private LinkSet filtered;

  SiteInjector(Infrastructure infrastructure, Machines machines, Underlay underlay) {
    this.infrastructure = infrastructure;
    this.machines = machines;
    this.underlay = underlay;
    this.filtered = new LinkSet(infrastructure.names().stream().sorted().toList());
  }

  void firewall(SiteFault.Firewall fault, Injection injection) {
    LinkSet messages =
        swarmLinks(fault.target().names(), fault.from().map(Target::names), fault.port());
    injection.count(
        () -> heldUp(messages), count -> new FaultEffect.Traffic(FaultEffect.Fate.STALLED, count));
    new FilterInjector(infrastructure).firewall(fault, injection, this::exposedToFirewall);
  }

  void mtu(SiteFault.Mtu fault, Injection injection) {
    new FilterInjector(infrastructure).mtu(fault, injection, this::exposedToMtu);
  }

  private Optional<String> exposedToFirewall(PacketRule rule) {
    List<String> members =
        machines.all().stream()
            .filter(machine -> machine.up() && machine.saved().isPresent())
            .map(Machine::hostname)
            .toList();
    if (rule.value() == Underlay.GOSSIP_PORT) {
      return Optional.of("gossip")
          .filter(_ ->
              !links(rule).intersection(filtered.none().addBetween(members, members)).isEmpty());
    }
    boolean ofData =
        members.stream()
            .anyMatch(name -> underlay.dataPathPort(machines.named(name)) == rule.value());
    return Optional.of("overlay traffic")
        .filter(_ -> ofData && infrastructure.installed().connectsContainers(links(rule)));
  }

  private Optional<String> exposedToMtu(PacketRule rule) {
    boolean smaller =
        machines.all().stream()
            .flatMap(machine -> SwarmSoftware.overlaysInUse(machine).stream())
            .anyMatch(overlay -> rule.value() < Underlay.mtuOf(overlay));
    return Optional.of("large packets")
        .filter(_ -> smaller && infrastructure.installed().connectsContainers(links(rule)));
  }

  private LinkSet links(PacketRule rule) {
    return filtered.none().addBetween(rule.peers().orElse(infrastructure.names()), rule.targets());
  }

  /** Returns the links to the managers that listen on a firewall's port. */
  private LinkSet swarmLinks(List<String> targets, Optional<List<String>> peers, int port) {
    List<String> managers =
        targets.stream()
            .filter(name -> machines.named(name).isManager() && machines.named(name).port() == port)
            .toList();
    return filtered.none().addBetween(peers.orElse(infrastructure.names()), managers);
  }

  private long heldUp(LinkSet links) {
    return links.restrictedTo(infrastructure.network()::targetsInUse).stream()
        .map(link -> infrastructure.network().counters(link.from(), link.to()))
        .mapToLong(counters -> counters.stalled() + counters.silent())
        .sum();
  }

  /** Makes the servers of one kind reject some machines until the fault ends. */
  void serversDown(RemoteServers.Kind kind, Target target, Injection injection, FaultHolds holds) {
    for (String name : target.names()) {
      injection.count(
          () -> servers(name).failures(kind), containers -> new ServerMissed(name, containers));
    }
    setDown(kind, target.names(), true, injection);
    injection.onEnd(
        holds.hold(kind, target.names(), names -> setDown(kind, names, false, injection)));
  }

  private void setDown(
      RemoteServers.Kind kind, List<String> names, boolean down, Injection injection) {
    names.forEach(name -> servers(name).setDown(kind, down));
    injection.log(
        "%s %s %s%s"
            .formatted(
                String.join(", ", names),
                down ? "cannot reach" : "can reach",
                kind == RemoteServers.Kind.NFS ? "NFS servers" : "log collectors",
                down ? "" : " again"));
    infrastructure.changed();
  }

  private RemoteServers servers(String name) {
    return machines.named(name).containers().platform().servers();
  }

  /** Follows a change of faults, power or roles. */
  void refresh() {
    if (machines.usesNfs()) {
      machines.all().forEach(machine -> machine.containers().serversChanged());
    }
    if (underlay.filters().firewalls().isEmpty() && filtered.isEmpty()) {
      return;
    }
    LinkSet before = filtered;
    filtered = before.none();
    underlay
        .filters()
        .firewalls()
        .forEach(rule -> filtered.addAll(swarmLinks(rule.targets(), rule.peers(), rule.value())));
    before.none().addAll(filtered).removeAll(before).stream()
        .forEach(link -> infrastructure.network().filter(link.from(), link.to(), true));
    before.removeAll(filtered).stream()
        .forEach(link -> infrastructure.network().filter(link.from(), link.to(), false));
  }
}
