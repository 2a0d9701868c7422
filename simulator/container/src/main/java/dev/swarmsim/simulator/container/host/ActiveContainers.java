package dev.swarmsim.simulator.container.host;

import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.placement.HostModePort;
import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.engine.Container;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;

/**
 * Index of starting, running and paused containers, so that starting one costs the same however
 * many there are. A machine has one for its tasks and one for its standalone containers.
 */
public final class ActiveContainers {
  private final IdentityHashMap<ContainerLifecycle, Container> indexed = new IdentityHashMap<>(2);
  private final Map<HostModePort, List<ContainerLifecycle>> byHostPort = new HashMap<>();
  private final Map<String, NetworkUse> byNetwork = new HashMap<>();
  private final ObjIntConsumer<Container> counter;

  private static final class NetworkUse {
    private final Map<String, List<ContainerLifecycle>> byAddress = new HashMap<>();

    /** The addresses in use that lie in the default bridge's subnet. */
    private final BitSet bridgeOffsets = new BitSet();
  }

  /**
   * Creates an empty index.
   *
   * @param counter receives each container that enters the index with 1, and that leaves it with -1
   */
  ActiveContainers(ObjIntConsumer<Container> counter) {
    this.counter = counter;
  }

  @SuppressWarnings("ReferenceEquality") // An equal copy is only indexed again.
  void update(ContainerLifecycle lifecycle) {
    Container now = lifecycle.isActive() ? lifecycle.container().orElse(null) : null;
    Container before = now == null ? indexed.remove(lifecycle) : indexed.put(lifecycle, now);
    boolean sameEndpoints = before != null && now != null && before.task() == now.task();
    if (before != null) {
      counter.accept(before, -1);
      if (!sameEndpoints) {
        removeEndpoints(lifecycle, before);
      }
    }
    if (now != null) {
      counter.accept(now, 1);
      if (!sameEndpoints) {
        addEndpoints(lifecycle, now);
      }
    }
  }

  private void addEndpoints(ContainerLifecycle lifecycle, Container container) {
    for (HostModePort port : HostModePort.of(container.task())) {
      byHostPort.computeIfAbsent(port, _ -> new ArrayList<>(1)).add(lifecycle);
    }
    eachAddress(
        container.task(),
        (networkId, address) -> {
          NetworkUse use = byNetwork.computeIfAbsent(networkId, _ -> new NetworkUse());
          use.byAddress.computeIfAbsent(address, _ -> new ArrayList<>(1)).add(lifecycle);
          LocalNetworks.BRIDGE_SUBNET
              .offset(address)
              .ifPresent(at -> use.bridgeOffsets.set((int) at));
        });
  }

  private void removeEndpoints(ContainerLifecycle lifecycle, Container container) {
    for (HostModePort port : HostModePort.of(container.task())) {
      List<ContainerLifecycle> holders = byHostPort.get(port);
      holders.remove(lifecycle);
      if (holders.isEmpty()) {
        byHostPort.remove(port);
      }
    }
    eachAddress(
        container.task(),
        (networkId, address) -> {
          NetworkUse use = byNetwork.get(networkId);
          List<ContainerLifecycle> holders = use.byAddress.get(address);
          holders.remove(lifecycle);
          if (holders.isEmpty()) {
            use.byAddress.remove(address);
            LocalNetworks.BRIDGE_SUBNET
                .offset(address)
                .ifPresent(at -> use.bridgeOffsets.clear((int) at));
          }
          if (use.byAddress.isEmpty()) {
            byNetwork.remove(networkId);
          }
        });
  }

  /** Returns the bindings that have this number and protocol. */
  public Stream<PortConfig> bindings(HostModePort port) {
    return byHostPort.getOrDefault(port, List.of()).stream()
        .flatMap(holder -> indexed.get(holder).hostPorts().stream())
        .filter(bound ->
            bound.getPublishedPort() == port.number() && bound.getProtocol() == port.protocol());
  }

  /** Passes each network id and address, without prefix length. */
  private static void eachAddress(Task task, BiConsumer<String, String> action) {
    for (NetworkAttachment attachment : task.getNetworksList()) {
      for (String address : attachment.getAddressesList()) {
        if (!address.isEmpty()) {
          action.accept(attachment.getNetwork().getId(), address.split("/", 2)[0]);
        }
      }
    }
  }

  /** Returns a view of the addresses in use on a network, without prefix length. */
  Set<String> addressesOn(String networkId) {
    NetworkUse use = byNetwork.get(networkId);
    return use == null ? Set.of() : Collections.unmodifiableSet(use.byAddress.keySet());
  }

  /** Whether a running or paused container has an address on the network. */
  public boolean usesNetwork(String networkId) {
    NetworkUse use = byNetwork.get(networkId);
    return use != null
        && use.byAddress.values().stream().flatMap(List::stream).anyMatch(ContainerLifecycle::runs);
  }

  /**
   * Returns the lowest offset in the default bridge's subnet, at least {@code from}, that is free
   * here.
   */
  int freeBridgeOffset(String bridgeId, int from) {
    NetworkUse use = byNetwork.get(bridgeId);
    return use == null ? from : use.bridgeOffsets.nextClearBit(from);
  }

  /** Returns the containers that may share a host port or an address with the given one, by id. */
  Collection<ContainerLifecycle> competingWith(Container container) {
    var found = new TreeMap<String, ContainerLifecycle>();
    Consumer<ContainerLifecycle> add =
        holder -> found.put(holder.container().orElseThrow().id(), holder);
    for (HostModePort port : HostModePort.of(container.task())) {
      byHostPort.getOrDefault(port, List.of()).forEach(add);
    }
    eachAddress(
        container.task(),
        (networkId, address) -> {
          NetworkUse use = byNetwork.get(networkId);
          if (use != null) {
            use.byAddress.getOrDefault(address, List.of()).forEach(add);
          }
        });
    return found.values();
  }
}
