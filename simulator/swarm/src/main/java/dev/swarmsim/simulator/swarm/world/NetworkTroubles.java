package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.machine.net.PacketRule;
import dev.swarmsim.simulator.swarm.world.node.Gossip;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import dev.swarmsim.simulator.swarm.world.node.Machines;
import dev.swarmsim.simulator.swarm.world.node.Underlay;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the closed ports, MTUs and addresses that keep nodes or containers apart now. */
final class NetworkTroubles {
  private static final int MAX_NAMES = 4;

  private final Machines machines;
  private final Gossip gossip;
  private final Underlay underlay;

  NetworkTroubles(Machines machines, Gossip gossip) {
    this.machines = machines;
    this.gossip = gossip;
    this.underlay = gossip.underlay();
  }

  static String names(Collection<String> names) {
    return names.size() <= MAX_NAMES
        ? String.join(", ", names)
        : names.stream().limit(MAX_NAMES - 1).collect(Collectors.joining(", "))
            + " and "
            + (names.size() - MAX_NAMES + 1)
            + " more";
  }

  /** Returns the firewalls that keep nodes from a manager. */
  List<Trouble> ofManagers() {
    var found = new ArrayList<Trouble>();
    for (PacketRule rule : underlay.filters().firewalls()) {
      List<String> managers =
          rule.targets().stream()
              .filter(name ->
                  machines.named(name).isManager() && machines.named(name).port() == rule.value())
              .toList();
      if (!managers.isEmpty()) {
        found.add(
            new Trouble(
                "%s cannot connect to %s: a join times out, a worker is Down, and a manager is Unreachable"
                    .formatted(
                        rule.peers().map(NetworkTroubles::names).orElse("other nodes"),
                        names(managers)),
                closed(rule),
                "open %s/tcp on every manager for all nodes. After a join that timed out, run docker swarm leave and join again"
                    .formatted(rule.value())));
      }
    }
    return found;
  }

  /** Returns the firewalls in front of the published ports of tasks. */
  List<Trouble> ofPorts(Collection<Task> tasks) {
    return underlay.filters().firewalls().stream()
        .filter(rule -> !rule.targets().isEmpty())
        .filter(rule ->
            tasks.stream()
                .flatMap(task -> task.getEndpoint().getPortsList().stream())
                .anyMatch(port -> port.getPublishedPort() == rule.value()))
        .map(rule ->
            new Trouble(
                "connections to the published port %s of %s time out"
                    .formatted(rule.value(), names(rule.targets())),
                closed(rule),
                "open the port"))
        .toList();
  }

  /**
   * Returns what disturbs overlay networks.
   *
   * @param users the networks, each with the machines whose containers are of interest
   */
  List<Trouble> ofOverlays(Map<Network, Set<Machine>> users) {
    var found = new LinkedHashSet<Trouble>();
    List<Machine> members =
        machines.all().stream()
            .filter(machine -> machine.powered() && machine.saved().isPresent())
            .toList();
    users.forEach((network, own) -> {
      if (underlay.filters().firewalls().isEmpty()
          && underlay.filters().mtus().isEmpty()
          && members.stream().allMatch(machine -> underlay.misdirected(machine).isEmpty())) {
        return;
      }
      List<Machine> others =
          members.stream()
              .filter(machine ->
                  Networks.isIngress(network)
                      || SwarmSoftware.overlaysInUse(machine).stream()
                          .anyMatch(used -> used.getId().equals(network.getId())))
              .toList();
      var firewalls = new LinkedHashSet<PacketRule>();
      var mtus = new LinkedHashSet<PacketRule>();
      var misdirected = new LinkedHashSet<Machine>();
      for (Machine one : own) {
        for (Machine other : others) {
          if (one != other) {
            gossipFirewall(one, other)
                .or(() -> gossipFirewall(other, one))
                .ifPresent(firewalls::add);
            underlay.firewallOnDataPath(one, other).ifPresent(firewalls::add);
            underlay.mtuInTheWay(one, other, network, Integer.MAX_VALUE).ifPresent(mtus::add);
            Stream.of(one, other)
                .filter(end -> underlay.misdirected(end).isPresent())
                .forEach(misdirected::add);
          }
        }
      }
      firewalls.forEach(rule -> found.add(ofFirewall(rule)));
      mtus.forEach(rule -> found.add(ofMtu(rule, network)));
      misdirected.forEach(machine -> found.add(ofDataPath(machine)));
    });
    return List.copyOf(found);
  }

  private Optional<PacketRule> gossipFirewall(Machine viewer, Machine other) {
    return underlay
        .filters()
        .firewall(viewer.hostname(), other.hostname(), Underlay.GOSSIP_PORT)
        .filter(_ -> gossip.lostByFirewall(viewer, other));
  }

  private static Trouble ofFirewall(PacketRule rule) {
    String hit = names(rule.targets());
    return rule.value() == Underlay.GOSSIP_PORT
        ? new Trouble(
            "the nodes are Ready, but others do not know the tasks on %s: their names do not resolve, and docker network inspect lacks these Peers"
                .formatted(hit),
            closed(rule),
            "open 7946/tcp and 7946/udp between all nodes")
        : new Trouble(
            "the nodes are Ready and names resolve, but overlay traffic between %s and %s times out"
                .formatted(hit, rule.peers().map(NetworkTroubles::names).orElse("other nodes")),
            closed(rule),
            "open %s/udp between all nodes, or create the swarm with another --data-path-port"
                .formatted(rule.value()));
  }

  private static String closed(PacketRule rule) {
    return "a firewall closes port %s of %s%s"
        .formatted(
            rule.value(),
            names(rule.targets()),
            rule.peers().map(peers -> " to " + names(peers)).orElse(""));
  }

  private static Trouble ofMtu(PacketRule rule, Network network) {
    String name = network.getSpec().getAnnotations().getName();
    return new Trouble(
        "on the network %s, small messages pass between nodes and large ones hang".formatted(name),
        "%s has an MTU of %s, but the paths of %s carry only %s bytes"
            .formatted(name, Underlay.mtuOf(network), names(rule.targets()), rule.value()),
        "remove its services and the network, then run docker network create -d overlay %s--opt %s=%s %s"
            .formatted(
                Networks.isIngress(network) ? "--ingress " : "",
                Underlay.MTU_OPTION,
                rule.value(),
                name));
  }

  private Trouble ofDataPath(Machine machine) {
    return new Trouble(
        "names resolve, but overlay traffic to %s times out".formatted(machine.hostname()),
        "its --data-path-addr %s belongs to %s"
            .formatted(
                machine.ip().separateDataPath().orElseThrow(),
                underlay.misdirected(machine).orElseThrow().hostname()),
        "leave the swarm, and join with an address of " + machine.hostname());
  }
}
