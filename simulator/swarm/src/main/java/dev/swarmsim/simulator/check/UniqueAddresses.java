package dev.swarmsim.simulator.check;

import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Checks that a network address belongs to one task, service or node at a time. Ended tasks do not
 * count: their addresses may be reused while their records remain.
 */
final class UniqueAddresses extends StoreCheck {
  private final Map<String, TreeSet<String>> owners = new HashMap<>();
  private boolean begun;

  UniqueAddresses(SharedHistory shared, Consumer<Violation> violations) {
    super("unique-addresses", violations);
  }

  @Override
  public void committed(StoreCommit commit) {
    List<StoreEvent<?>> changes = endpointChanges(commit.events());
    if (begun && changes.isEmpty()) {
      return;
    }
    var allocated = new TreeSet<String>();
    if (!begun) {
      begun = true;
      commit
          .store()
          .all(ObjectKind.TASK)
          .forEach(task -> allocate(ofTask(task), task.getId(), allocated));
      commit
          .store()
          .all(ObjectKind.SERVICE)
          .forEach(service -> allocate(ofService(service), service.getId(), allocated));
      commit
          .store()
          .all(ObjectKind.NODE)
          .forEach(node -> allocate(ofNode(node), node.getId(), allocated));
    } else {
      // Process releases before allocations: one commit may do both for the same address.
      for (StoreEvent<?> event : changes) {
        held(event, StoreEvent::before).forEach(this::release);
      }
      for (StoreEvent<?> event : changes) {
        held(event, StoreEvent::after)
            .forEach((what, who) -> allocate(List.of(what), who, allocated));
      }
    }
    for (String address : allocated) {
      TreeSet<String> holders = owners.getOrDefault(address, new TreeSet<>());
      if (holders.size() > 1) {
        report(
            commit, "address %s belongs to %s".formatted(address, String.join(" and ", holders)));
      }
    }
  }

  private static List<StoreEvent<?>> endpointChanges(List<StoreEvent<?>> events) {
    var changes = new ArrayList<StoreEvent<?>>();
    for (StoreEvent<?> event : events) {
      if (!endpoints(event.before()).equals(endpoints(event.after()))) {
        changes.add(event);
      }
    }
    return changes;
  }

  /** Returns the part of an object that holds its addresses. */
  private static List<?> endpoints(Optional<?> object) {
    return switch (object.orElse(null)) {
      case Task task when !hasEnded(task) -> task.getNetworksList();
      case Service service -> service.getEndpoint().getVirtualIpsList();
      case Node node -> node.getAttachmentsList();
      case null, default -> List.of();
    };
  }

  private void allocate(List<String> addresses, String owner, SortedSet<String> allocated) {
    for (String address : addresses) {
      owners.computeIfAbsent(address, _ -> new TreeSet<>()).add(owner);
      allocated.add(address);
    }
  }

  private void release(String address, String owner) {
    owners.computeIfPresent(
        address,
        (_, holders) -> {
          holders.remove(owner);
          return holders.isEmpty() ? null : holders;
        });
  }

  /** Maps the addresses that an object holds before or after a change to its id. */
  private static SortedMap<String, String> held(
      StoreEvent<?> event, Function<StoreEvent<?>, Optional<?>> when) {
    var held = new TreeMap<String, String>();
    Optional<?> object = when.apply(event);
    if (object.isPresent()) {
      switch (object.get()) {
        case Task task -> ofTask(task).forEach(address -> held.put(address, task.getId()));
        case Service service ->
            ofService(service).forEach(address -> held.put(address, service.getId()));
        case Node node -> ofNode(node).forEach(address -> held.put(address, node.getId()));
        default -> {
          // Nothing else has addresses.
        }
      }
    }
    return held;
  }

  private static List<String> ofTask(Task task) {
    return hasEnded(task) ? List.of() : of(task.getNetworksList());
  }

  private static List<String> ofNode(Node node) {
    return of(node.getAttachmentsList());
  }

  private static List<String> of(List<NetworkAttachment> attachments) {
    var addresses = new ArrayList<String>();
    for (NetworkAttachment attachment : attachments) {
      for (String address : attachment.getAddressesList()) {
        addresses.add(address + " of network " + attachment.getNetwork().getId());
      }
    }
    return addresses;
  }

  private static List<String> ofService(Service service) {
    return service.getEndpoint().getVirtualIpsList().stream()
        .filter(ip -> !ip.getAddress().isEmpty())
        .map(ip -> ip.getAddress() + " of network " + ip.getNetworkId())
        .toList();
  }
}
