package dev.swarmsim.raft.host;

import dev.swarmsim.raft.transport.RaftCodec;
import dev.swarmsim.raft.transport.RaftEnvelope;
import dev.swarmsim.raft.transport.WireCodec;
import io.netty.buffer.ByteBuf;

/**
 * Raft's messages with the field {@code logic_version} in front, which 0.2.0 skips as unknown. It
 * is handled here so that the rest of a message still takes the fast path of {@link RaftCodec}.
 */
final class VersionedCodec implements WireCodec<VersionedCodec.Versioned> {
  /** The tag of field 18, a varint of two bytes. */
  private static final int TAG = 0x9001;

  private static final int FIELD_BYTES = 3;

  /**
   * A message.
   *
   * @param version the {@link HostedState#supportedVersion} of its sender, 0 to 127
   */
  record Versioned(RaftEnvelope envelope, int version) {}

  private final RaftCodec messages = new RaftCodec();

  @Override
  public int expectedBytes(Versioned message) {
    return FIELD_BYTES + messages.expectedBytes(message.envelope());
  }

  @Override
  public void encode(Versioned message, ByteBuf out) {
    if (message.version() > 0) {
      out.writeShort(TAG).writeByte(message.version());
    }
    messages.encode(message.envelope(), out);
  }

  @Override
  public Versioned decode(ByteBuf in) {
    boolean present =
        in.readableBytes() >= FIELD_BYTES && in.getUnsignedShort(in.readerIndex()) == TAG;
    int version = present ? in.skipBytes(Short.BYTES).readUnsignedByte() : 0;
    return new Versioned(messages.decode(in), version);
  }

  @Override
  public boolean awaitsReply(Versioned message) {
    return messages.awaitsReply(message.envelope());
  }
}
