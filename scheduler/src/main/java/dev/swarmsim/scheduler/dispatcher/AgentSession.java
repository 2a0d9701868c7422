package dev.swarmsim.scheduler.dispatcher;

import dev.swarmsim.scheduler.model.Meta;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.Peer;
import dev.swarmsim.scheduler.model.SwarmMessage.Assignments;
import dev.swarmsim.scheduler.model.SwarmMessage.SessionReply;
import dev.swarmsim.scheduler.model.SwarmMessage.SessionUpdate;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Dispatcher-side state of one agent's session: its address and the data last sent to it. */
final class AgentSession {
  private final String id;
  private final AssignmentSet assignments;
  private String address;
  private boolean open;
  private Node sentNode = Node.getDefaultInstance();
  private ClusterInfo sentInfo = ClusterInfo.NONE;
  private long acknowledged;

  /** Sequence number that was unacknowledged at the last heartbeat; 0 for none. */
  private long overdue;

  /**
   * Cluster-wide data sent to every agent.
   *
   * @param managers the managers that agents may connect to
   * @param rootDigest the root that must issue their certificates
   */
  record ClusterInfo(List<Peer> managers, String rootDigest) {
    static final ClusterInfo NONE = new ClusterInfo(List.of(), "");

    ClusterInfo {
      managers = List.copyOf(managers);
    }
  }

  AgentSession(String id, String address, StoreView view) {
    this.id = id;
    this.address = address;
    this.assignments = new AssignmentSet(id, view);
  }

  String id() {
    return id;
  }

  String address() {
    return address;
  }

  /** Returns whether the registration is committed and the reply was sent to the agent. */
  boolean isOpen() {
    return open;
  }

  AssignmentSet assignments() {
    return assignments;
  }

  void updateAddress(String newAddress) {
    address = newAddress;
  }

  SessionReply open(Node node, ClusterInfo info) {
    open = true;
    sentNode = forAgent(node);
    sentInfo = info;
    return SessionReply.newBuilder()
        .setSessionId(id)
        .setNode(node)
        .addAllManagers(info.managers())
        .setRootDigest(info.rootDigest())
        .build();
  }

  /** Returns an update if the node or cluster data differs from what was last sent. */
  Optional<SessionUpdate> updateIfChanged(Node node, ClusterInfo info) {
    var seen = forAgent(node);
    if (!open || (seen.equals(sentNode) && info.equals(sentInfo))) {
      return Optional.empty();
    }
    sentNode = seen;
    sentInfo = info;
    return Optional.of(
        SessionUpdate.newBuilder()
            .setSessionId(id)
            .setNode(node)
            .addAllManagers(info.managers())
            .setRootDigest(info.rootDigest())
            .build());
  }

  void acknowledged(long sequence) {
    acknowledged = Math.max(acknowledged, sequence);
  }

  /**
   * Detects lost assignments; call it on every heartbeat. A message counts as lost if it is
   * unacknowledged at two consecutive heartbeats.
   *
   * @param tasks the node's tasks
   * @return the complete set, if it must be resent
   */
  Optional<Assignments> repair(Supplier<List<Task>> tasks) {
    if (!open || acknowledged >= assignments.sequence()) {
      overdue = 0;
      return Optional.empty();
    }
    if (overdue == 0 || acknowledged >= overdue) {
      overdue = assignments.sequence();
      return Optional.empty();
    }
    overdue = 0;
    return Optional.of(assignments.complete(tasks.get()));
  }

  /** Strips the fields that change often and that the agent does not use. */
  private static Node forAgent(Node node) {
    return node.toBuilder()
        .setMeta(Meta.getDefaultInstance())
        .setStatus(NodeStatus.getDefaultInstance())
        .build();
  }
}
