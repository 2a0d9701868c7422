package dev.swarmsim.simulator.host;

import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.placement.HostModePort;
import dev.swarmsim.simulator.engine.Container;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Allocates the ports of one machine, separately for each protocol. A request for port 0 gets the
 * first free ephemeral port.
 */
public final class HostPorts {
  private static final int FIRST_FREE = 32_768;
  private static final int LAST = 65_535;

  private final TreeSet<HostModePort> taken = new TreeSet<>();

  /** Creates an allocator in which the ports of the running containers are taken. */
  public HostPorts(List<Container> containers) {
    containers.stream()
        .filter(container -> container.state().alive())
        .flatMap(container -> container.hostPorts().stream())
        .forEach(port -> taken.add(new HostModePort(port.getProtocol(), port.getPublishedPort())));
  }

  /** Returns whether this is a host-mode port whose number the machine chooses. */
  static boolean isEphemeral(PortConfig port) {
    return port.getPublishMode() == PortConfig.PublishMode.HOST && port.getPublishedPort() == 0;
  }

  /** Allocates a port and returns it with its number; empty if it is in use. */
  public Optional<PortConfig> allocate(PortConfig requested) {
    HostModePort given = new HostModePort(requested.getProtocol(), requested.getPublishedPort());
    if (given.number() == 0) {
      given = free(requested.getProtocol());
    }
    return taken.add(given)
        ? Optional.of(requested.toBuilder().setPublishedPort(given.number()).build())
        : Optional.empty();
  }

  private HostModePort free(PortConfig.Protocol protocol) {
    int number = FIRST_FREE;
    while (number < LAST && taken.contains(new HostModePort(protocol, number))) {
      number++;
    }
    return new HostModePort(protocol, number);
  }
}
