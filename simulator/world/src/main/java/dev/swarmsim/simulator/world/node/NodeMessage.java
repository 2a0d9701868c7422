package dev.swarmsim.simulator.world.node;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.transport.RaftEnvelope;
import dev.swarmsim.scheduler.model.SwarmMessage;

/** A message between nodes: Raft among managers, or the swarm protocol. */
public sealed interface NodeMessage {
  /** A message of the Raft group. */
  record Raft(RaftEnvelope envelope) implements NodeMessage {}

  /** The reply to a Raft message from a removed member (SwarmKit, {@code ErrMemberRemoved}). */
  record Removed(MemberId member) implements NodeMessage {}

  /** A message between agents, joining nodes and managers. */
  record Swarm(SwarmMessage message) implements NodeMessage {}
}
