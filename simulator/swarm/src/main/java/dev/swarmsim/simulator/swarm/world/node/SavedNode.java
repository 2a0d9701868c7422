package dev.swarmsim.simulator.swarm.world.node;

import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Peer;
import java.util.List;

/**
 * The swarm state that survives a daemon restart, besides the Raft log and the {@link
 * NodeCertificate}. Writes are rare and count as durable immediately.
 *
 * @param nodeId the node's id
 * @param clusterId the cluster's id
 * @param role the role in the certificate
 * @param raftId the Raft id; 0 unless the node has been a manager
 * @param group the Raft group of that id
 * @param managers the managers that the agent can connect to
 * @param removed Raft ids of removed members, whose messages are rejected
 * @param lock the autolock state
 */
public record SavedNode(
    String nodeId,
    String clusterId,
    NodeSpec.Role role,
    long raftId,
    String group,
    List<Peer> managers,
    List<Long> removed,
    Lock lock) {
  public SavedNode {
    managers = List.copyOf(managers);
    removed = List.copyOf(removed);
  }

  /**
   * The key that unlocks a manager after a restart.
   *
   * @param key the unlock key; empty if autolock is off
   * @param version the version of the cluster object that held the key; needed because replaying
   *     the log after a restart also yields older keys
   */
  public record Lock(String key, long version) {
    static final Lock NONE = new Lock("", 0);
  }

  /** Returns the state of a node that has just received its certificate. */
  public static SavedNode admitted(
      String nodeId, String clusterId, NodeSpec.Role role, List<Peer> managers) {
    return new SavedNode(nodeId, clusterId, role, 0, "", managers, List.of(), Lock.NONE);
  }

  public boolean manager() {
    return role == NodeSpec.Role.MANAGER;
  }

  /** Returns whether the node needs the unlock key to start. */
  public boolean hasAutolock() {
    return manager() && !lock.key().isEmpty();
  }

  /**
   * Changes the role and clears the Raft id and the lock, since a worker stores nothing to protect.
   */
  public SavedNode withRole(NodeSpec.Role now) {
    return new SavedNode(nodeId, clusterId, now, 0, "", managers, removed, Lock.NONE);
  }

  public SavedNode withMember(long newRaftId, String newGroup) {
    return new SavedNode(nodeId, clusterId, role, newRaftId, newGroup, managers, removed, lock);
  }

  public SavedNode withManagers(List<Peer> known) {
    return new SavedNode(nodeId, clusterId, role, raftId, group, known, removed, lock);
  }

  public SavedNode withRemoved(List<Long> now) {
    return new SavedNode(nodeId, clusterId, role, raftId, group, managers, now, lock);
  }

  /** Takes the unlock key from the cluster object, unless a newer one is saved. */
  public SavedNode withLockOf(Cluster cluster) {
    long version = cluster.getMeta().getVersion();
    Lock now = lock.version() <= version ? new Lock(cluster.getUnlockKey(), version) : lock;
    return new SavedNode(nodeId, clusterId, role, raftId, group, managers, removed, now);
  }
}
