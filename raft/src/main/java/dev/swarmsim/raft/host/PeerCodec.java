package dev.swarmsim.raft.host;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.swarmsim.raft.admission.Introduction;
import dev.swarmsim.raft.transport.CorruptFrameException;
import dev.swarmsim.raft.transport.RaftCodec;
import dev.swarmsim.raft.transport.WireCodec;
import dev.swarmsim.raft.wire.WireMessage;
import io.netty.buffer.ByteBuf;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Raft's messages with the host's fields of {@code WireMessage} in front, which earlier releases
 * skip as unknown. They are handled here so that the rest of a message still takes the fast path of
 * {@link RaftCodec}.
 */
final class PeerCodec implements WireCodec<PeerMessage> {
  // The tags of the fields 18, 19 and 20, each a varint of two bytes.
  private static final int VERSION_TAG = 0x9001;
  private static final int DIGEST_TAG = 0x9901;
  private static final int INTRODUCTION_TAG = 0xA201;

  private static final int USUAL_BYTES = 2 * Short.BYTES + Byte.BYTES + Long.BYTES;

  private final RaftCodec messages = new RaftCodec();

  @Override
  public int expectedBytes(PeerMessage message) {
    return USUAL_BYTES + messages.expectedBytes(message.envelope());
  }

  @Override
  public void encode(PeerMessage message, ByteBuf out) {
    if (message.version() > 0) {
      out.writeShort(VERSION_TAG).writeByte(message.version());
    }
    if (message.rosterDigest().isPresent()) {
      out.writeShort(DIGEST_TAG).writeLongLE(message.rosterDigest().getAsLong());
    }
    if (message.introduction().isPresent()) {
      var field = WireMessage.newBuilder().setIntroduction(message.introduction().get().toWire());
      out.writeBytes(field.build().toByteArray());
    }
    messages.encode(message.envelope(), out);
  }

  @Override
  public PeerMessage decode(ByteBuf in) {
    int version =
        isNext(in, VERSION_TAG, Byte.BYTES) ? in.skipBytes(Short.BYTES).readUnsignedByte() : 0;
    OptionalLong digest =
        isNext(in, DIGEST_TAG, Long.BYTES)
            ? OptionalLong.of(in.skipBytes(Short.BYTES).readLongLE())
            : OptionalLong.empty();
    Optional<Introduction> introduction =
        isNext(in, INTRODUCTION_TAG, 0) ? Optional.of(introduction(in)) : Optional.empty();
    return new PeerMessage(messages.decode(in), version, digest, introduction);
  }

  private static boolean isNext(ByteBuf in, int tag, int valueBytes) {
    return in.readableBytes() >= Short.BYTES + valueBytes
        && in.getUnsignedShort(in.readerIndex()) == tag;
  }

  /** Parses the whole message once more, which is simple, and rare enough. */
  private static Introduction introduction(ByteBuf in) {
    try {
      return Introduction.fromWire(WireMessage.parseFrom(in.nioBuffer()).getIntroduction());
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      throw new CorruptFrameException("a frame holds an invalid introduction", e);
    }
  }

  @Override
  public boolean awaitsReply(PeerMessage message) {
    return messages.awaitsReply(message.envelope());
  }
}
