package dev.swarmsim.simulator.host;

import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.engine.Container;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Index of a machine's starting, running and paused task containers, so that starting one costs the
 * same however many there are.
 */
public final class ActiveTaskIndex {
  private final IdentityHashMap<ContainerLifecycle, Container> indexed = new IdentityHashMap<>(2);
  private final Map<String, ContainerLifecycle> withHostPorts = new TreeMap<>();
  private final Map<String, NetworkUse> byNetwork = new HashMap<>();
  private final Map<String, Integer> runningByService = new HashMap<>();

  private static final class NetworkUse {
    private final Map<String, List<ContainerLifecycle>> byAddress = new HashMap<>();

    /** The addresses in use that lie in the default bridge's subnet. */
    private final BitSet bridgeOffsets = new BitSet();
  }

  ActiveTaskIndex() {}

  @SuppressWarnings("ReferenceEquality") // An equal copy is only indexed again.
  void update(ContainerLifecycle lifecycle) {
    Container now = lifecycle.isActive() ? lifecycle.container().orElse(null) : null;
    Container before = now == null ? indexed.remove(lifecycle) : indexed.put(lifecycle, now);
    boolean sameEndpoints = before != null && now != null && before.task() == now.task();
    if (before != null) {
      count(before, -1);
      if (!sameEndpoints) {
        removeEndpoints(lifecycle, before.task());
      }
    }
    if (now != null) {
      count(now, 1);
      if (!sameEndpoints) {
        addEndpoints(lifecycle, now);
      }
    }
  }

  private void count(Container container, int by) {
    if (container.state() == Container.State.RUNNING) {
      runningByService.merge(
          container.task().getServiceAnnotations().getName(),
          by,
          (a, b) -> a + b == 0 ? null : a + b);
    }
  }

  private void addEndpoints(ContainerLifecycle lifecycle, Container container) {
    if (!container.hostPorts().isEmpty()) {
      withHostPorts.put(container.task().getId(), lifecycle);
    }
    eachAddress(
        container.task(),
        (networkId, address) -> {
          NetworkUse use = byNetwork.computeIfAbsent(networkId, id -> new NetworkUse());
          use.byAddress.computeIfAbsent(address, key -> new ArrayList<>(1)).add(lifecycle);
          LocalNetworks.BRIDGE_SUBNET
              .offset(address)
              .ifPresent(at -> use.bridgeOffsets.set((int) at));
        });
  }

  private void removeEndpoints(ContainerLifecycle lifecycle, Task task) {
    withHostPorts.remove(task.getId());
    eachAddress(
        task,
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

  /** Counts the running containers of the named service, or of all services. */
  public int running(Optional<String> service) {
    return service.isPresent()
        ? runningByService.getOrDefault(service.get(), 0)
        : runningByService.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** Whether a running or paused container has an address on the network. */
  public boolean usesNetwork(String networkId) {
    NetworkUse use = byNetwork.get(networkId);
    return use != null
        && use.byAddress.values().stream().flatMap(List::stream).anyMatch(ContainerLifecycle::runs);
  }

  /**
   * Returns the lowest offset in the default bridge's subnet, at least {@code from}, that no task
   * uses.
   */
  public int freeBridgeOffset(String bridgeId, int from) {
    NetworkUse use = byNetwork.get(bridgeId);
    return use == null ? from : use.bridgeOffsets.nextClearBit(from);
  }

  /**
   * Returns the containers that may share a host port or an address with the given one, by task id.
   */
  Collection<ContainerLifecycle> competingWith(Container container) {
    var found = new TreeMap<String, ContainerLifecycle>();
    if (!container.hostPorts().isEmpty()) {
      found.putAll(withHostPorts);
    }
    eachAddress(
        container.task(),
        (networkId, address) -> {
          NetworkUse use = byNetwork.get(networkId);
          if (use != null) {
            use.byAddress
                .getOrDefault(address, List.of())
                .forEach(holder -> found.put(holder.task().getId(), holder));
          }
        });
    return found.values();
  }
}
