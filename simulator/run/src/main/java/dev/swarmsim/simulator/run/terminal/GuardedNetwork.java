package dev.swarmsim.simulator.run.terminal;

import dev.swarmsim.simulator.container.tool.ContainerNetwork;
import dev.swarmsim.simulator.run.cluster.MachineSystem;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * A machine's network that rejects connections to unsimulated daemon ports with an explanation.
 * These ports are open on a real machine, so "connection refused" would be wrong.
 */
record GuardedNetwork(ContainerNetwork network, Optional<MachineSystem> system)
    implements ContainerNetwork {
  private static final Set<Integer> DAEMON_PORTS =
      Set.of(
          22, 2375, 2376, 2377, 2379, 2380, 2381, 6443, 7946, 10248, 10249, 10250, 10256, 10257,
          10259);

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
    return network.pingNanos(address);
  }

  @Override
  public OptionalLong pingNanos(String address, int dataBytes) {
    return network.pingNanos(address, dataBytes);
  }

  @Override
  public Attempt connect(String address, int port) {
    Optional<Attempt> ofDaemon = system.flatMap(own -> own.connect(address, port));
    if (ofDaemon.isPresent()) {
      return ofDaemon.get();
    }
    Attempt attempt = network.connect(address, port);
    if (DAEMON_PORTS.contains(port) && !(attempt instanceof Accepted)) {
      throw new IllegalArgumentException(
          "network tools reach only containers, and not the daemon on port %d; use its own client"
              .formatted(port));
    }
    return attempt;
  }
}
