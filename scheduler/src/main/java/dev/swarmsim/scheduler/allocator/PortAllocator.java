package dev.swarmsim.scheduler.allocator;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.model.Endpoint;
import dev.swarmsim.scheduler.model.EndpointSpec;
import dev.swarmsim.scheduler.model.PortConfig;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Allocates ingress ports (SwarmKit, {@code allocator/portallocator}). A port is unique per
 * protocol across the swarm. Dynamic ports are assigned sequentially from {@link #FIRST} to {@link
 * #LAST} and stay the same while the service publishes that target and as many ports as before.
 * Host-mode ports are copied unchanged, because each node manages its own.
 */
final class PortAllocator {
  /** First port of the dynamic range. */
  static final int FIRST = 30_000;

  /** Last port of the dynamic range. */
  static final int LAST = 32_767;

  private static final int HIGHEST = 65_535;

  private final Map<PortConfig.Protocol, BitSet> taken = new EnumMap<>(PortConfig.Protocol.class);
  private final Map<PortConfig.Protocol, Integer> cursors =
      new EnumMap<>(PortConfig.Protocol.class);

  /** Creates an allocator with all ports free. */
  PortAllocator() {}

  /** Marks the ports of a stored endpoint as allocated. */
  void restore(Endpoint endpoint) {
    endpoint.getPortsList().stream().filter(Networks::isIngress).forEach(this::take);
  }

  /** Releases the ports of an endpoint. */
  void release(Endpoint endpoint) {
    endpoint.getPortsList().stream()
        .filter(Networks::isIngress)
        .forEach(port -> of(port).clear(port.getPublishedPort()));
  }

  /**
   * Releases a service's previous ports and allocates the requested ones. If their number is the
   * same, fixed and host-mode ports come first, and dynamic ports keep their values. Otherwise all
   * are new.
   *
   * @return empty if a port is in use or the range is exhausted; the previous ports are then kept
   */
  Optional<List<PortConfig>> reallocate(EndpointSpec requested, Endpoint earlier) {
    if (requested.getPortsCount() == earlier.getPortsCount()
        && requested.getPortsList().equals(earlier.getSpec().getPortsList())) {
      return Optional.of(earlier.getPortsList());
    }
    release(earlier);
    var given = new ArrayList<PortConfig>();
    var ordered = new ArrayList<>(requested.getPortsList());
    var previous = new ArrayList<PortConfig>();
    if (ordered.size() == earlier.getPortsCount()) {
      ordered.sort(Comparator.comparing(PortAllocator::isDynamic));
      previous.addAll(earlier.getPortsList());
    }
    if (!takeAll(ordered, previous, given)) {
      given.stream()
          .filter(Networks::isIngress)
          .forEach(port -> of(port).clear(port.getPublishedPort()));
      restore(earlier);
      return Optional.empty();
    }
    return Optional.of(List.copyOf(given));
  }

  private boolean takeAll(
      List<PortConfig> ports, List<PortConfig> previous, List<PortConfig> given) {
    for (PortConfig port : ports) {
      Optional<PortConfig> number =
          isDynamic(port)
              ? kept(previous, port).filter(this::take).or(() -> nextDynamic(port))
              : Optional.of(port).filter(fixed -> !Networks.isIngress(fixed) || take(fixed));
      if (number.isEmpty()) {
        return false;
      }
      given.add(number.get());
    }
    return true;
  }

  private static boolean isDynamic(PortConfig port) {
    return Networks.isIngress(port) && port.getPublishedPort() == 0;
  }

  /** Returns the previous allocation of the same port. Each one is reused at most once. */
  private static Optional<PortConfig> kept(List<PortConfig> previous, PortConfig port) {
    Optional<PortConfig> match =
        previous.stream()
            .filter(earlier ->
                earlier.getPublishedPort() >= FIRST
                    && earlier.getPublishedPort() <= LAST
                    && earlier.toBuilder().setPublishedPort(0).build().equals(port))
            .findFirst();
    match.ifPresent(previous::remove);
    return match;
  }

  private Optional<PortConfig> nextDynamic(PortConfig port) {
    BitSet numbers = of(port);
    int from = cursors.getOrDefault(port.getProtocol(), FIRST);
    int free = numbers.nextClearBit(from);
    if (free > LAST) {
      free = numbers.nextClearBit(FIRST);
    }
    if (free > LAST) {
      return Optional.empty();
    }
    numbers.set(free);
    cursors.put(port.getProtocol(), free == LAST ? FIRST : free + 1);
    return Optional.of(port.toBuilder().setPublishedPort(free).build());
  }

  /**
   * Returns whether the port is in range. The Engine accepts any 32-bit number, and the service
   * then waits forever.
   */
  static boolean isInRange(PortConfig port) {
    return Integer.compareUnsigned(port.getPublishedPort(), HIGHEST) <= 0;
  }

  private boolean take(PortConfig port) {
    if (!isInRange(port)) {
      return false;
    }
    boolean free = !of(port).get(port.getPublishedPort());
    of(port).set(port.getPublishedPort());
    return free;
  }

  private BitSet of(PortConfig port) {
    return taken.computeIfAbsent(port.getProtocol(), _ -> new BitSet());
  }
}
