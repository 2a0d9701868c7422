package dev.swarmsim.simulator.container.host;

import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.placement.HostModePort;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Allocates the ports of one machine, separately for each protocol and address. A request for port
 * 0 gets the first free ephemeral port.
 */
public final class HostPorts {
  private static final int FIRST_FREE = 32_768;
  private static final int LAST = 65_535;

  private final Function<HostModePort, Stream<PortConfig>> inUse;
  private final Map<HostModePort, List<PortConfig>> allocated = new TreeMap<>();

  /** Creates an allocator for one container, given the bindings of other containers. */
  HostPorts(Function<HostModePort, Stream<PortConfig>> inUse) {
    this.inUse = inUse;
  }

  /**
   * Allocates a container's host-mode ports, the numbered ones first. Ingress ports are unchanged.
   *
   * @throws dev.swarmsim.simulator.engine.EngineException if a port is in use
   */
  public List<PortConfig> allocateAll(Container container, List<PortConfig> requested) {
    var ports = new ArrayList<>(requested);
    ports.replaceAll(port -> port.getPublishedPort() == 0 ? port : allocate(container, port));
    ports.replaceAll(port -> port.getPublishedPort() == 0 ? allocate(container, port) : port);
    return ports;
  }

  private PortConfig allocate(Container container, PortConfig requested) {
    if (requested.getPublishMode() != PortConfig.PublishMode.HOST) {
      return requested;
    }
    int first = requested.getPublishedPort();
    int last = first == 0 ? LAST : Math.max(first, requested.getLastPublishedPort());
    String reason = "all ports are allocated";
    for (int number = first == 0 ? FIRST_FREE : first; number <= last; number++) {
      var key = new HostModePort(requested.getProtocol(), number);
      Optional<String> conflict = conflict(requested, key);
      if (conflict.isEmpty()) {
        PortConfig port =
            requested.toBuilder().setPublishedPort(number).clearLastPublishedPort().build();
        allocated.computeIfAbsent(key, _ -> new ArrayList<>()).add(port);
        return port;
      } else if (first == last) {
        reason = conflict.get();
      }
    }
    throw ContainerErrors.notPublished(container, reason);
  }

  /** Docker keeps track of each address, and leaves a conflict with a wildcard to the kernel. */
  private Optional<String> conflict(PortConfig requested, HostModePort key) {
    List<String> used =
        Stream.concat(inUse.apply(key), allocated.getOrDefault(key, List.of()).stream())
            .flatMap(port -> Container.addressesOf(port).stream())
            .toList();
    for (String address : Container.addressesOf(requested)) {
      String wildcard = address.contains(":") ? "::" : "0.0.0.0";
      if (used.contains(address)) {
        return Optional.of(
            "Bind for " + address + ":" + key.number() + " failed: port is already allocated");
      } else if (used.contains(wildcard)
          || (address.equals(wildcard)
              && used.stream().anyMatch(other -> other.contains(":") == address.contains(":")))) {
        return Optional.of(listenError(key, address, "address already in use"));
      }
    }
    return Optional.empty();
  }

  /** Returns the error of the process that listens for a published port. */
  public static String listenError(HostModePort port, String address, String reason) {
    return "Error starting userland proxy: listen "
        + port.protocol().name().toLowerCase(Locale.ROOT)
        + (address.contains(":") ? "6 [" + address + "]" : "4 " + address)
        + ":"
        + port.number()
        + ": bind: "
        + reason;
  }
}
