package dev.swarmsim.simulator.swarm.world.traffic;

import dev.swarmsim.simulator.container.Route;
import dev.swarmsim.simulator.container.local.ContainerServers;
import dev.swarmsim.simulator.container.tool.ContainerNetwork;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * The network of a health check. Names and routes are the real ones, but a server that is not
 * modelled responds with success: the program of an image on each port that it may have, a process
 * of a machine, or a host in the private network around the swarm.
 *
 * @param assumed receives a description of each such server
 */
record AssumedServers(ContainerTraffic network, Consumer<String> assumed)
    implements ContainerNetwork {
  @Override
  public boolean isExternal(String host) {
    return network.isExternal(host);
  }

  @Override
  public List<String> lookUp(String name) {
    return network.lookUp(name);
  }

  @Override
  public List<String> resolve(String host) {
    return network.resolve(host);
  }

  @Override
  public OptionalLong pingNanos(String address) {
    if (network.isBesideSwarm(address)) {
      assumed.accept("the host " + address);
      return OptionalLong.of(0);
    }
    return network.pingNanos(address);
  }

  @Override
  public OptionalLong pingNanos(String address, int dataBytes) {
    return network.isBesideSwarm(address)
        ? pingNanos(address)
        : network.pingNanos(address, dataBytes);
  }

  @Override
  public ContainerNetwork.Attempt connect(String address, int port) {
    Route route = network.route(address, port);
    if (route instanceof Route.Open open
        && ContainerServers.mayListen(open.container(), port)
        && !ContainerServers.isModelled(open)) {
      assumed.accept("a server on port " + port);
      return Accepted.assumed(network.traffic().roundTripNanos(open.node()));
    }
    if (route instanceof Route.Closed || network.isBesideSwarm(address)) {
      assumed.accept("a server at " + address + ":" + port);
      return Accepted.assumed(0);
    }
    return network.attempt(address, route);
  }

  @Override
  public ContainerNetwork assuming(Consumer<String> other) {
    return new AssumedServers(network, other);
  }
}
