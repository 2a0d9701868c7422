package dev.swarmsim.scheduler.leader;

import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.StoreActions;
import dev.swarmsim.scheduler.model.SwarmMessage.JoinReply;
import dev.swarmsim.scheduler.model.SwarmMessage.RaftJoinReply;
import java.util.List;

/** Side effect that a {@link Leader} requests from its host, which executes effects in order. */
public sealed interface LeaderEffect {
  /**
   * Proposes an entry to Raft. At most one proposal is in flight. The host reports the outcome with
   * {@link Leader#committed} once it has applied the entry, with {@link Leader#proposalFailed} if
   * the entry is certain never to be committed, or with {@link Leader#stop}.
   *
   * @param proposal the id to pass back with the outcome
   * @param name a human-readable description
   */
  record Propose(long proposal, StoreActions actions, String name) implements LeaderEffect {}

  /** Replies to a control request. */
  record Reply(long token, ControlReply reply) implements LeaderEffect {}

  /** Replies to a node's request to join the swarm. */
  record AnswerJoin(long token, JoinReply reply) implements LeaderEffect {}

  /** Replies to a manager's request to join the Raft group. */
  record AnswerRaftJoin(long token, RaftJoinReply reply) implements LeaderEffect {}

  /**
   * Adds a node to the Raft group after checking that its address is reachable. As for every
   * membership change, the host then calls {@link Leader#memberChanged} or {@link
   * Leader#memberChangeFailed}.
   */
  record AddMember(long change, String nodeId, String address) implements LeaderEffect {}

  /** Changes the address of a member. */
  record MoveMember(long change, long raftId, String address) implements LeaderEffect {}

  /** Removes a member from the Raft group. */
  record RemoveMember(long change, String nodeId, long raftId) implements LeaderEffect {}

  /**
   * Transfers leadership because this manager is being demoted. The host reports no outcome.
   *
   * @param heirs Raft ids of the transfer targets, in order of preference
   */
  record TransferLeadership(List<Long> heirs) implements LeaderEffect {}
}
