package dev.swarmsim.simulator.swarm.world.node;

import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.codec.WireTypes;
import dev.swarmsim.raft.transport.RaftEnvelope;
import dev.swarmsim.scheduler.model.SwarmMessage;
import dev.swarmsim.simulator.machine.net.DatagramMessage;

/** A message between nodes: Raft among managers, or the swarm protocol. */
public sealed interface NodeMessage {
  /** A message of the Raft group. */
  record Raft(RaftEnvelope envelope) implements NodeMessage, DatagramMessage {
    /** An upper bound for a message without its entries, unless it is part of a snapshot. */
    private static final int HEADER_BYTES = 1_000;

    /** An upper bound for the tags, lengths, index and term of a command. */
    private static final int ENTRY_BYTES = 40;

    @Override
    public boolean fitsInto(int maxBytes) {
      return upperBoundBytes() <= maxBytes || NodeCodec.encodedBytes(this) <= maxBytes;
    }

    /** Is much faster than the exact size. */
    private long upperBoundBytes() {
      if (!(envelope.message() instanceof Message.AppendRequest append)) {
        return envelope.message() instanceof Message.SnapshotChunk ? Long.MAX_VALUE : HEADER_BYTES;
      }
      long bytes = HEADER_BYTES;
      for (Entry entry : append.entries()) {
        bytes +=
            ENTRY_BYTES
                + (entry.payload() instanceof Entry.Command(var data)
                    ? data.size()
                    : WireTypes.toWire(entry).getSerializedSize());
      }
      return bytes;
    }
  }

  /** The reply to a Raft message from a removed member (SwarmKit, {@code ErrMemberRemoved}). */
  record Removed(MemberId member) implements NodeMessage {}

  /** A message between agents, joining nodes and managers. */
  record Swarm(SwarmMessage message) implements NodeMessage {}
}
