package dev.swarmsim.simulator.host;

import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.placement.HostModePort;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerRefusals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Allocates the ports of one machine, separately for each protocol. A request for port 0 gets the
 * first free ephemeral port.
 */
public final class HostPorts {
  private static final int FIRST_FREE = 32_768;
  private static final int LAST = 65_535;

  private final Predicate<HostModePort> inUse;
  private final TreeSet<HostModePort> allocated = new TreeSet<>();

  /** Creates an allocator for one container, given the ports that are in use. */
  HostPorts(Predicate<HostModePort> inUse) {
    this.inUse = inUse;
  }

  /**
   * Allocates a container's host-mode ports, the numbered ones first. Ingress ports are unchanged.
   *
   * @throws dev.swarmsim.simulator.engine.EngineException if a port is in use
   */
  public List<PortConfig> allocateAll(Container container, List<PortConfig> requested) {
    var ports = new ArrayList<>(requested);
    UnaryOperator<PortConfig> allocate =
        port ->
            port.getPublishMode() != PortConfig.PublishMode.HOST
                ? port
                : allocate(port)
                    .orElseThrow(
                        () -> ContainerRefusals.portTaken(container, port.getPublishedPort()));
    ports.replaceAll(port -> port.getPublishedPort() == 0 ? port : allocate.apply(port));
    ports.replaceAll(port -> port.getPublishedPort() == 0 ? allocate.apply(port) : port);
    return ports;
  }

  /** Allocates a port and returns it with its number; empty if it is in use. */
  private Optional<PortConfig> allocate(PortConfig requested) {
    HostModePort given = new HostModePort(requested.getProtocol(), requested.getPublishedPort());
    if (given.number() == 0) {
      given = free(requested.getProtocol());
    }
    return !inUse.test(given) && allocated.add(given)
        ? Optional.of(requested.toBuilder().setPublishedPort(given.number()).build())
        : Optional.empty();
  }

  private HostModePort free(PortConfig.Protocol protocol) {
    int number = FIRST_FREE;
    while (number < LAST && isTaken(new HostModePort(protocol, number))) {
      number++;
    }
    return new HostModePort(protocol, number);
  }

  private boolean isTaken(HostModePort port) {
    return inUse.test(port) || allocated.contains(port);
  }
}
