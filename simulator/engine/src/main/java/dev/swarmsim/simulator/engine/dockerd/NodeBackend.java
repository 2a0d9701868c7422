package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.simulator.engine.Lookup;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;

/** Lists, finds, updates and removes nodes (moby, daemon/cluster/nodes.go). */
public final class NodeBackend {
  private final ControlClient control;

  NodeBackend(ControlClient control) {
    this.control = control;
  }

  /** Parses an availability, ignoring case. */
  public static NodeSpec.Availability availability(String word) {
    return switch (word.toLowerCase(Locale.ROOT)) {
      case "active" -> NodeSpec.Availability.ACTIVE;
      case "pause" -> NodeSpec.Availability.PAUSE;
      case "drain" -> NodeSpec.Availability.DRAIN;
      default -> throw DaemonErrors.invalid("invalid Availability: \"" + word + "\"");
    };
  }

  public CompletableFuture<List<Node>> list() {
    return candidates(List.of());
  }

  /** Returns the nodes among which {@link Lookup} finds these references; all if there are none. */
  public CompletableFuture<List<Node>> candidates(List<String> references) {
    return control
        .send(r -> r.getListNodesBuilder().addAllReferences(references))
        .thenApply(reply -> reply.getNodes().getNodesList());
  }

  public CompletableFuture<List<Node>> list(NodeFilter filter) {
    if (filter.filters().isEmpty()) {
      return list();
    }
    return list().thenApply(all -> all.stream().filter(filter::matches).toList());
  }

  /** Finds a node by id, host name or id prefix. */
  public CompletableFuture<Node> find(String reference) {
    return candidates(List.of(reference)).thenApply(all -> Lookup.NODES.find(all, reference));
  }

  /** Replaces the spec, unless the node has changed since it was read. */
  public CompletableFuture<Void> update(Node node, NodeSpec spec) {
    return update(node, node.getMeta().getVersion(), spec);
  }

  /** Replaces the spec if the node is still at the given version. */
  public CompletableFuture<Void> update(Node node, long version, NodeSpec spec) {
    // The API's spec has no membership, so dockerd resets it to SwarmKit's zero value.
    NodeSpec converted = spec.toBuilder().setMembershipPending(true).build();
    return control.write(
        r -> r.getUpdateNodeBuilder().setId(node.getId()).setVersion(version).setSpec(converted));
  }

  /** Removes a node, which must be down unless {@code force} is set. */
  public CompletableFuture<Void> remove(String reference, boolean force) {
    return find(reference)
        .thenCompose(node ->
            control.write(r -> r.getRemoveNodeBuilder().setId(node.getId()).setForce(force)));
  }
}
