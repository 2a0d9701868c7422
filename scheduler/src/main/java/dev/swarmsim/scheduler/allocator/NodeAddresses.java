package dev.swarmsim.scheduler.allocator;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Allocates each node's load-balancer addresses: always on ingress, and on any other overlay
 * network while the node has a task on it.
 *
 * <p>If a network is full, the node gets no address until one of its tasks changes. As in SwarmKit,
 * no error is reported here; the node rejects the tasks.
 */
final class NodeAddresses {
  private final NetworkAllocator addresses;

  /** Task counts by node id, then by network id. */
  private final Map<String, TreeMap<String, Integer>> inUse = new LinkedHashMap<>();

  private final TreeSet<String> changed = new TreeSet<>();

  /** The nodes that found a network full. */
  private final TreeSet<String> lacking = new TreeSet<>();

  NodeAddresses(NetworkAllocator addresses) {
    this.addresses = addresses;
  }

  // ---- Change tracking

  /** Returns whether any node may need an address allocated or released. */
  boolean anyChanged() {
    return !changed.isEmpty();
  }

  /** Returns whether a node has found a network full. */
  boolean anyLacking() {
    return !lacking.isEmpty();
  }

  /** Restores the allocations of a stored node. */
  void restore(Node node) {
    for (NetworkAttachment attachment : node.getAttachmentsList()) {
      for (String address : attachment.getAddressesList()) {
        var _ = addresses.allocateAddress(attachment.getNetwork().getId(), address);
      }
    }
  }

  /** Queues a node unconditionally. */
  void track(Node node) {
    changed.add(node.getId());
  }

  /** Queues a created or updated node if it lacks an ingress address. */
  void track(StoreView view, Node node) {
    Optional<String> ingress = ingress(view).map(Network::getId);
    if (ingress.isPresent() && !has(node, ingress.get())) {
      changed.add(node.getId());
    }
  }

  /** Queues the nodes that are, or should be, attached to a created or deleted network. */
  void trackAll(StoreView view, Network network) {
    for (Node node : view.all(ObjectKind.NODE)) {
      if (Networks.isIngress(network) || has(node, network.getId())) {
        changed.add(node.getId());
      }
    }
  }

  private static boolean has(Node node, String networkId) {
    for (NetworkAttachment attachment : node.getAttachmentsList()) {
      if (attachment.getNetwork().getId().equals(networkId)) {
        return true;
      }
    }
    return false;
  }

  /** Updates the task counts after a task event. */
  void track(StoreEvent<Task> event) {
    event.before().filter(NodeAddresses::isAttached).ifPresent(task -> count(task, -1));
    event.after().filter(NodeAddresses::isAttached).ifPresent(task -> count(task, 1));
    if (!lacking.isEmpty() && lacking.contains(event.object().getNodeId())) {
      changed.add(event.object().getNodeId());
    }
  }

  /** Counts a stored task at leader startup. */
  void count(Task task) {
    if (isAttached(task)) {
      count(task, 1);
    }
  }

  private static boolean isAttached(Task task) {
    return !task.getNodeId().isEmpty()
        && task.getStatus().getStateValue() <= TaskState.RUNNING_VALUE
        && task.getNetworksCount() > 0;
  }

  private void count(Task task, int by) {
    TreeMap<String, Integer> networks =
        inUse.computeIfAbsent(task.getNodeId(), _ -> new TreeMap<>());
    for (NetworkAttachment attachment : task.getNetworksList()) {
      if (needsBalancer(attachment.getNetwork())) {
        String id = attachment.getNetwork().getId();
        int tasks = networks.merge(id, by, Integer::sum);
        if (tasks == 0) {
          networks.remove(id);
        }
        if (tasks == 0 || (by > 0 && tasks == 1)) {
          changed.add(task.getNodeId());
        }
      }
    }
    if (networks.isEmpty()) {
      inUse.remove(task.getNodeId());
    }
  }

  private static boolean needsBalancer(Network network) {
    return !Networks.isNodeLocal(network.getSpec()) && !Networks.isIngress(network);
  }

  /** Releases the addresses of a deleted node and returns whether it had any. */
  boolean release(Node node) {
    changed.remove(node.getId());
    lacking.remove(node.getId());
    node.getAttachmentsList().forEach(this::release);
    return node.getAttachmentsCount() > 0;
  }

  private void release(NetworkAttachment attachment) {
    attachment
        .getAddressesList()
        .forEach(address -> addresses.release(attachment.getNetwork().getId(), address));
  }

  // ---- Allocation

  /** Updates the addresses of queued nodes until the batch is full. */
  void allocate(AllocationBatch batch) {
    while (!changed.isEmpty() && !batch.isFull()) {
      String nodeId = changed.pollFirst();
      batch.get(ObjectKind.NODE, nodeId).ifPresent(node -> allocate(batch, node));
    }
  }

  private void allocate(AllocationBatch batch, Node node) {
    List<Network> requested = requested(batch.view(), node.getId());
    var attachments = new ArrayList<NetworkAttachment>();
    for (NetworkAttachment had : node.getAttachmentsList()) {
      boolean kept =
          requested.removeIf(network -> network.getId().equals(had.getNetwork().getId()));
      if (kept) {
        attachments.add(had);
      } else {
        release(had);
        batch.released();
      }
    }
    lacking.remove(node.getId());
    for (Network network : requested) {
      addresses
          .allocateAddress(network.getId())
          .map(address -> NetworkAttachment.newBuilder().setNetwork(network).addAddresses(address))
          .ifPresentOrElse(
              attachment -> attachments.add(attachment.build()), () -> lacking.add(node.getId()));
    }
    if (!attachments.equals(node.getAttachmentsList())) {
      batch.update(
          ObjectKind.NODE,
          node.toBuilder().clearAttachments().addAllAttachments(attachments).build());
    }
  }

  private List<Network> requested(StoreView view, String nodeId) {
    var requested = new ArrayList<Network>();
    ingress(view).ifPresent(requested::add);
    for (String id : inUse.getOrDefault(nodeId, new TreeMap<>()).keySet()) {
      view.get(ObjectKind.NETWORK, id)
          .filter(_ -> addresses.isAllocated(id))
          .ifPresent(requested::add);
    }
    return requested;
  }

  private Optional<Network> ingress(StoreView view) {
    return view.ingress().filter(network -> addresses.isAllocated(network.getId()));
  }
}
