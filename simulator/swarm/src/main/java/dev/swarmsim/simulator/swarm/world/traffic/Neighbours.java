package dev.swarmsim.simulator.swarm.world.traffic;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.allocator.Subnet;
import dev.swarmsim.scheduler.mesh.Dns;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.swarm.world.node.Environment;
import dev.swarmsim.simulator.swarm.world.node.Gossip;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The containers, services and machines that a client container can address. */
record Neighbours(Environment world, Machine machine, Container client) {
  /** A running container's address on one network. */
  record Attached(Machine owner, Container container, String address, List<String> aliases) {}

  /** Returns the client's networks, except ingress, which carries only published ports. */
  List<Network> networks() {
    return client.task().getNetworksList().stream()
        .map(NetworkAttachment::getNetwork)
        .filter(network -> !Networks.isIngress(network))
        .toList();
  }

  static String name(Network network) {
    return network.getSpec().getAnnotations().getName();
  }

  boolean isOn(String name) {
    return networks().stream().anyMatch(network -> name(network).equals(name));
  }

  /** Returns whether the client has a route out of its networks. */
  boolean hasGateway() {
    return !isOn("none")
        && ((client.task().getNetworksCount() == 0 && !client.isOwn())
            || client.task().getNetworksList().stream()
                .anyMatch(attachment -> !attachment.getNetwork().getSpec().getInternal()));
  }

  /** Returns the running containers on a network whose names the client's node knows. */
  Stream<Attached> on(Network network) {
    return all(network).filter(found -> world.gossip().sees(machine, found.owner()));
  }

  private Stream<Attached> all(Network network) {
    boolean overlay = Networks.OVERLAY.equals(network.getDriverState().getName());
    return (overlay ? world.machines().all() : List.of(machine))
        .stream()
            .filter(Machine::powered)
            .flatMap(owner ->
                owner.containers().active().stream()
                    .filter(container -> container.state().alive())
                    .flatMap(container -> attached(owner, container, network.getId())));
  }

  private static Stream<Attached> attached(Machine owner, Container container, String networkId) {
    return container.task().getNetworksList().stream()
        .filter(at -> at.getNetwork().getId().equals(networkId) && at.getAddressesCount() > 0)
        .map(at ->
            new Attached(
                owner, container, Dns.address(container.task(), networkId), at.getAliasesList()));
  }

  /**
   * Returns the address of the container that {@code --link NAME:ALIAS} gave this name on a
   * user-defined network.
   */
  List<String> linked(String alias) {
    List<String> names =
        client.own().stream()
            .flatMap(plan -> plan.networks().values().stream())
            .flatMap(Neighbours::links)
            .filter(link -> link.contains(alias))
            .map(List::getFirst)
            .toList();
    return names.stream()
        .flatMap(name ->
            networks().stream()
                .flatMap(this::on)
                .filter(found -> found.container().name().equals(name)))
        .map(Attached::address)
        .limit(1)
        .toList();
  }

  private static Stream<List<String>> links(Object settings) {
    return settings instanceof Map<?, ?> map && map.get("Links") instanceof List<?> links
        ? links.stream()
            .map(link -> List.of(String.valueOf(link).replaceAll("[^:]*/", "").split(":", 2)))
        : Stream.empty();
  }

  /** Sends a packet to an address, and returns the container that receives it. */
  Optional<Attached> containerAt(String address) {
    return networks().stream()
        .flatMap(this::all)
        .filter(found -> found.address().equals(address))
        .filter(found -> world.gossip().tunnels(machine, found.owner(), true))
        .findFirst();
  }

  /**
   * Returns the tasks behind a virtual address, in the possibly stale view of the client's node.
   */
  List<Gossip.Known> behind(String address) {
    List<Network> networks = networks();
    return world.gossip().known(machine).stream()
        .filter(known ->
            networks.stream()
                .anyMatch(
                    network -> Dns.vip(known.task(), network.getId()).equals(Optional.of(address))))
        .toList();
  }

  /** Returns the client's network that has an address in its subnet. */
  Optional<Network> networkOf(String address) {
    return Subnet.parse(address + "/32")
        .flatMap(single ->
            networks().stream()
                .filter(network ->
                    network.getIpam().getConfigsList().stream()
                        .flatMap(config -> Subnet.parse(config.getSubnet()).stream())
                        .anyMatch(single::overlaps))
                .findFirst());
  }

  /** Returns the machine at an address. The gateway of a bridge is the client's own machine. */
  Optional<Machine> machineAt(String address) {
    if (!hasGateway()) {
      return Optional.empty();
    }
    boolean gateway =
        address.equals("172.17.0.1")
            || machine.networks().own().stream()
                .flatMap(network -> network.getIpam().getConfigsList().stream())
                .anyMatch(config -> config.getGateway().equals(address));
    return gateway ? Optional.of(machine) : world.machines().resolve(address);
  }
}
