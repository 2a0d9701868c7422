package dev.swarmsim.simulator.world.node;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.transport.RaftEnvelope;
import dev.swarmsim.scheduler.model.SwarmMessage;

/** What nodes say to one another: Raft among managers, and the swarm's own protocol. */
public sealed interface NodeMessage {
  /** A message of the Raft group. */
  record Raft(RaftEnvelope envelope) implements NodeMessage {}

  /**
   * The answer to a Raft message of one who was removed from the group (SwarmKit, {@code
   * ErrMemberRemoved}).
   */
  record Removed(MemberId member) implements NodeMessage {}

  /** A message between agents, joiners and managers. */
  record Swarm(SwarmMessage message) implements NodeMessage {}
}
