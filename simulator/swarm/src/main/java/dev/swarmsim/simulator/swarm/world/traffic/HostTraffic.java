package dev.swarmsim.simulator.swarm.world.traffic;

import dev.swarmsim.simulator.container.Route;
import dev.swarmsim.simulator.container.local.ContainerServers;
import dev.swarmsim.simulator.container.tool.ContainerNetwork;
import dev.swarmsim.simulator.container.tool.HttpReply;
import dev.swarmsim.simulator.swarm.world.node.Environment;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** Name resolution, pings and connections for a machine's processes outside any container. */
record HostTraffic(MachineTraffic traffic, Environment world, Machine machine)
    implements ContainerNetwork {
  private static final Pattern PRIVATE =
      Pattern.compile("(0|10|127|192\\.168|172\\.(1[6-9]|2[0-9]|3[01]))(\\.[0-9]{1,3}){2,3}");

  @Override
  public boolean isExternal(String host) {
    return host.contains(".") && resolve(host).isEmpty();
  }

  @Override
  public List<String> lookUp(String name) {
    return world.machines().resolve(name).map(found -> found.ip().current()).stream().toList();
  }

  @Override
  public List<String> resolve(String host) {
    if (host.equals("localhost")) {
      return List.of("127.0.0.1");
    }
    return PRIVATE.matcher(host).matches() ? List.of(host) : lookUp(host);
  }

  private static boolean isLoopback(String address) {
    return address.startsWith("127.") || address.equals("0.0.0.0");
  }

  /**
   * Returns the machine with an address. A container's address throws: a real machine reaches the
   * containers on its bridges, but that is not simulated.
   */
  private Optional<Machine> machineAt(String address) {
    Optional<Machine> found =
        isLoopback(address) ? Optional.of(machine) : world.machines().resolve(address);
    if (found.isEmpty() && address.startsWith("172.")) {
      throw new IllegalArgumentException(
          "a machine does not reach the address of a container here; publish a port, or use docker"
              + " exec");
    }
    return found;
  }

  @Override
  public OptionalLong pingNanos(String address) {
    return machineAt(address).stream()
        .filter(other ->
            other == machine
                || (other.powered() && world.gossip().underlay().linked(machine, other, true)))
        .mapToLong(other -> traffic.roundTripNanos(other.hostname()))
        .findFirst();
  }

  @Override
  public Attempt connect(String address, int port) {
    Optional<Machine> entry = machineAt(address);
    if (entry.isEmpty()) {
      return new Dropped();
    }
    Route published =
        isLoopback(address)
            ? traffic.connect(machine, port)
            : traffic.connectFromOutside(entry.get(), port);
    return switch (traffic.orOnHostNetwork(entry.get(), port, published)) {
      case Route.Open open when ContainerServers.listens(open) ->
          ContainerServers.accept(
              open,
              traffic.roundTripNanos(open.node()),
              call ->
                  ContainerServers.respond(open, call)
                      .map(reply ->
                          traffic
                                  .router()
                                  .forwards(
                                      entry.get(),
                                      world.machines().named(open.node()),
                                      open,
                                      reply.sizeBytes())
                              ? reply
                              : HttpReply.LOST));
      case Route.Open open -> new Reset();
      case Route.Closed closed -> new Reset();
      case Route.Silent silent -> new Dropped();
      case Route.UnknownHost unknown -> new Dropped();
    };
  }
}
