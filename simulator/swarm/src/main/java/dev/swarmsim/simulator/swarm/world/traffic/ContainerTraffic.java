package dev.swarmsim.simulator.swarm.world.traffic;

import dev.swarmsim.simulator.container.Route;
import dev.swarmsim.simulator.container.local.ContainerServers;
import dev.swarmsim.simulator.container.tool.ContainerNetwork;
import dev.swarmsim.simulator.container.tool.HttpCall;
import dev.swarmsim.simulator.container.tool.HttpReply;
import dev.swarmsim.simulator.machine.net.PacketFilters;
import dev.swarmsim.simulator.swarm.world.node.Gossip;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The names, pings and connections of one container. */
record ContainerTraffic(MachineTraffic traffic, Neighbours neighbours, String hostsFile)
    implements ContainerNetwork {
  private static final Pattern ADDRESS = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}");
  private static final Pattern PRIVATE =
      Pattern.compile("(0|10|127|192\\.168|172\\.(1[6-9]|2[0-9]|3[01]))\\..*");

  @Override
  public boolean isExternal(String host) {
    if (!neighbours.hasGateway()) {
      return false;
    }
    if (ADDRESS.matcher(host).matches()) {
      return !PRIVATE.matcher(host).matches()
          && neighbours.machineAt(host).isEmpty()
          && !inOwnSubnet(host);
    }
    var dns = new EmbeddedDns(neighbours);
    return !dns.isLocal(host) && inHostsFile(host).isEmpty() && dns.lookUp(host).isEmpty();
  }

  private boolean inOwnSubnet(String address) {
    return neighbours.networkOf(address).isPresent();
  }

  /** Docker shuffles the addresses of a name; here they rotate. */
  @Override
  public List<String> lookUp(String name) {
    return traffic.rotated(name, new EmbeddedDns(neighbours).lookUp(name));
  }

  @Override
  public List<String> resolve(String host) {
    List<String> fixed = ADDRESS.matcher(host).matches() ? List.of(host) : inHostsFile(host);
    return fixed.isEmpty() ? lookUp(host) : fixed;
  }

  private List<String> inHostsFile(String host) {
    return hostsFile
        .lines()
        .map(line -> List.of(line.split("\\s+", -1)))
        .filter(words -> words.stream().skip(1).anyMatch(host::equalsIgnoreCase))
        .map(List::getFirst)
        .filter(ADDRESS.asMatchPredicate())
        .toList();
  }

  private boolean isSelf(String address) {
    return address.startsWith("127.")
        || address.equals("0.0.0.0")
        || neighbours.client().task().getNetworksList().stream()
            .flatMap(attachment -> attachment.getAddressesList().stream())
            .anyMatch(own -> own.startsWith(address + "/"));
  }

  @Override
  public OptionalLong pingNanos(String address) {
    return pingNanos(address, 0);
  }

  /** The load balancer on the client's own node responds for a virtual address. */
  @Override
  public OptionalLong pingNanos(String address, int dataBytes) {
    Optional<Machine> target =
        isSelf(address) || !neighbours.behind(address).isEmpty()
            ? Optional.of(neighbours.machine())
            : neighbours
                .containerAt(address)
                .map(Neighbours.Attached::owner)
                .or(() ->
                    neighbours
                        .machineAt(address)
                        .filter(machine ->
                            machine.powered()
                                && neighbours
                                    .world()
                                    .gossip()
                                    .underlay()
                                    .linked(neighbours.machine(), machine, true)));
    return target.stream()
        .filter(owner -> fitsThrough(address, owner, dataBytes + PacketFilters.PING_HEADER_BYTES))
        .mapToLong(machine -> traffic.roundTripNanos(machine.hostname()))
        .findFirst();
  }

  @Override
  public ContainerNetwork.Attempt connect(String address, int port) {
    return attempt(address, route(address, port));
  }

  @Override
  public ContainerNetwork assuming(Consumer<String> assumed) {
    return new AssumedServers(this, assumed);
  }

  /** Returns whether an address is behind the gateway and belongs to no machine. */
  boolean isBesideSwarm(String address) {
    return neighbours.hasGateway()
        && !isSelf(address)
        && !inOwnSubnet(address)
        && neighbours.machineAt(address).isEmpty();
  }

  /** Returns the response to a request, unless one of the two is too large for the path. */
  Optional<HttpReply> exchange(String address, Route.Open open, HttpCall call) {
    if (!carries(address, open, call.body().size())) {
      return Optional.of(HttpReply.LOST);
    }
    return ContainerServers.respond(open, call)
        .map(reply -> carries(address, open, reply.sizeBytes()) ? reply : HttpReply.LOST);
  }

  private boolean carries(String address, Route.Open open, int dataBytes) {
    if (neighbours.world().gossip().underlay().filters().mtus().isEmpty()) {
      return true;
    }
    Machine owner = neighbours.world().machines().named(open.node());
    Optional<Machine> entry =
        isSelf(address) ? Optional.of(neighbours.machine()) : neighbours.machineAt(address);
    return entry.isPresent()
        ? traffic.router().forwards(entry.get(), owner, open, dataBytes)
        : fitsThrough(address, owner, PacketFilters.tcpPacketBytes(dataBytes));
  }

  /**
   * Sends an IP packet to an address on a machine, and returns whether the path's MTU admits it.
   */
  private boolean fitsThrough(String address, Machine owner, int packetBytes) {
    return neighbours
        .networkOf(address)
        .map(network -> traffic.router().carries(neighbours.machine(), owner, network, packetBytes))
        .orElse(true);
  }

  ContainerNetwork.Attempt attempt(String address, Route route) {
    return switch (route) {
      case Route.Open open ->
          ContainerServers.listens(open)
              ? ContainerServers.accept(
                  open, traffic.roundTripNanos(open.node()), call -> exchange(address, open, call))
              : new ContainerNetwork.Reset();
      case Route.Closed closed -> new ContainerNetwork.Reset();
      case Route.Silent silent -> new ContainerNetwork.Dropped();
      case Route.UnknownHost unknown -> new ContainerNetwork.Dropped();
    };
  }

  Route route(String address, int port) {
    if (isSelf(address)) {
      return neighbours.isOn("host")
          ? traffic.orOnHostNetwork(
              neighbours.machine(), port, traffic.connect(neighbours.machine(), port))
          : IngressRouter.to(neighbours.machine(), neighbours.client(), port);
    }
    List<Gossip.Known> backends = neighbours.behind(address);
    if (!backends.isEmpty()) {
      return traffic.balance(address, backends, port);
    }
    return neighbours
        .containerAt(address)
        .map(found -> IngressRouter.to(found.owner(), found.container(), port))
        .or(() ->
            neighbours
                .machineAt(address)
                .map(machine ->
                    traffic.orOnHostNetwork(
                        machine, port, traffic.connectFromOutside(machine, port))))
        .orElseGet(Route.UnknownHost::new);
  }
}
