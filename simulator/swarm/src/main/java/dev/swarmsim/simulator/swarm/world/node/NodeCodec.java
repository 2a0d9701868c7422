package dev.swarmsim.simulator.swarm.world.node;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.transport.CorruptFrameException;
import dev.swarmsim.raft.transport.RaftCodec;
import dev.swarmsim.raft.transport.WireCodec;
import dev.swarmsim.scheduler.model.SwarmMessage;
import io.netty.buffer.ByteBuf;
import java.io.IOException;

/**
 * Encodes a {@link NodeMessage} as one byte for the protocol, followed by that protocol's encoding.
 */
public final class NodeCodec implements WireCodec<NodeMessage> {
  private static final int RAFT = 1;
  private static final int SWARM = 2;
  private static final int REMOVED = 3;

  private final RaftCodec raft = new RaftCodec();

  /** Returns exactly how many bytes {@link #encode} writes. */
  static int encodedBytes(NodeMessage.Raft message) {
    return 1 + RaftCodec.encodedBytes(message.envelope());
  }

  @Override
  public int expectedBytes(NodeMessage message) {
    return 1
        + switch (message) {
          case NodeMessage.Raft(var envelope) -> raft.expectedBytes(envelope);
          case NodeMessage.Swarm(var swarm) -> swarm.getSerializedSize();
          case NodeMessage.Removed removed -> Long.BYTES;
        };
  }

  @Override
  public void encode(NodeMessage message, ByteBuf out) {
    switch (message) {
      case NodeMessage.Raft(var envelope) -> {
        out.writeByte(RAFT);
        raft.encode(envelope, out);
      }
      case NodeMessage.Swarm(var swarm) -> {
        out.writeByte(SWARM);
        out.writeBytes(swarm.toByteArray());
      }
      case NodeMessage.Removed(var member) -> {
        out.writeByte(REMOVED);
        out.writeLong(member.value());
      }
    }
  }

  @Override
  public NodeMessage decode(ByteBuf in) {
    int protocol = in.readByte();
    return switch (protocol) {
      case RAFT -> new NodeMessage.Raft(raft.decode(in));
      case SWARM -> new NodeMessage.Swarm(read(in));
      case REMOVED -> new NodeMessage.Removed(new MemberId(in.readLong()));
      default -> throw new CorruptFrameException("unknown protocol " + protocol);
    };
  }

  private static SwarmMessage read(ByteBuf in) {
    byte[] bytes = new byte[in.readableBytes()];
    in.readBytes(bytes);
    try {
      return SwarmMessage.parseFrom(bytes);
    } catch (IOException e) {
      throw new CorruptFrameException("cannot parse the swarm message", e);
    }
  }

  @Override
  public boolean awaitsReply(NodeMessage message) {
    return switch (message) {
      case NodeMessage.Raft(var envelope) -> raft.awaitsReply(envelope);
      case NodeMessage.Removed removed -> false;
      case NodeMessage.Swarm(var swarm) ->
          switch (swarm.getBodyCase()) {
            case HEARTBEAT_REQUEST, ASSIGNMENTS -> true;
            // The reply waits for a commit, which can take long even on a healthy connection.
            case SESSION_REQUEST,
                TASK_STATUS_REQUEST,
                JOIN_REQUEST,
                RAFT_JOIN_REQUEST,
                FORWARDED_REQUEST ->
                false;
            case JOIN_REPLY,
                RAFT_JOIN_REPLY,
                SESSION_REPLY,
                HEARTBEAT_REPLY,
                ASSIGNMENTS_ACK,
                SESSION_UPDATE,
                TASK_STATUS_REPLY,
                FORWARDED_REPLY,
                BODY_NOT_SET ->
                false;
          };
    };
  }
}
