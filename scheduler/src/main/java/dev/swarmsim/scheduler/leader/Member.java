package dev.swarmsim.scheduler.leader;

import dev.swarmsim.scheduler.model.ManagerStatus;
import dev.swarmsim.scheduler.model.Peer;

/**
 * A member of the Raft group as the leader sees it.
 *
 * @param raftId its id in the group
 * @param nodeId the node it runs on
 * @param address where managers reach it
 * @param leader whether it is the leader
 * @param reachable whether the last message to it arrived; always true for the leader itself
 */
public record Member(
    long raftId, String nodeId, String address, boolean leader, boolean reachable) {

  /** Returns the manager status shown in node listings. */
  public ManagerStatus status() {
    return ManagerStatus.newBuilder()
        .setRaftId(raftId)
        .setAddress(address)
        .setLeader(leader)
        .setReachability(
            reachable
                ? ManagerStatus.Reachability.REACHABLE
                : ManagerStatus.Reachability.UNREACHABLE)
        .build();
  }

  /** Returns the contact details sent to agents and joining nodes. */
  public Peer peer() {
    return Peer.newBuilder().setNodeId(nodeId).setAddress(address).build();
  }
}
