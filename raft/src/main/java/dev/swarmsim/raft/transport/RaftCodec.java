package dev.swarmsim.raft.transport;

import com.google.protobuf.CodedOutputStream;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.wire.WireMessage;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;

/** Raft's messages as protobuf: {@code WireMessage} in {@code raft.proto}. */
public final class RaftCodec implements WireCodec<RaftEnvelope> {
  private static final int LARGE_COMMAND_BYTES = 2 << 10;

  private final EnvelopeBytes fastPath = new EnvelopeBytes();

  @Override
  public int expectedBytes(RaftEnvelope envelope) {
    return envelope.message() instanceof Message.AppendRequest append
        ? EnvelopeBytes.SMALL_BYTES + AppendBody.expectedBytes(append)
        : EnvelopeBytes.SMALL_BYTES;
  }

  @Override
  public void encode(RaftEnvelope envelope, ByteBuf out) {
    if (hasLargeCommands(envelope.message()) || !fastPath.write(envelope, out)) {
      write(toWire(envelope), out);
    }
  }

  /** Returns exactly how many bytes {@link #encode} writes. */
  public static int encodedBytes(RaftEnvelope envelope) {
    return toWire(envelope).getSerializedSize();
  }

  private static WireMessage toWire(RaftEnvelope envelope) {
    return RaftMessages.toWire(envelope.message())
        .setFrom(envelope.from().value())
        .setTo(envelope.to().value())
        .setTerm(envelope.message().term())
        .build();
  }

  /** The fast path saves work for each entry, but copies the commands once more. */
  private static boolean hasLargeCommands(Message message) {
    return message instanceof Message.AppendRequest append
        && !append.entries().isEmpty()
        && append.entries().getFirst().payload() instanceof Entry.Command(var first)
        && first.size() >= LARGE_COMMAND_BYTES
        && AppendBody.expectedBytes(append) / append.entries().size() >= LARGE_COMMAND_BYTES;
  }

  private static void write(WireMessage wire, ByteBuf out) {
    int size = wire.getSerializedSize();
    if (out.ensureWritable(size).nioBufferCount() != 1) {
      out.writeBytes(wire.toByteArray());
      return;
    }
    var coded = CodedOutputStream.newInstance(out.nioBuffer(out.writerIndex(), size));
    try {
      wire.writeTo(coded);
    } catch (IOException noRoom) {
      throw new UncheckedIOException(noRoom);
    }
    out.writerIndex(out.writerIndex() + size);
  }

  @Override
  public RaftEnvelope decode(ByteBuf in) {
    try {
      // Copy the frame once; its commands are views of the copy.
      byte[] copy = new byte[in.readableBytes()];
      in.readBytes(copy);
      Optional<RaftEnvelope> frequent = EnvelopeBytes.read(copy);
      return frequent.isPresent() ? frequent.get() : decode(WireMessage.parseFrom(copy));
    } catch (IOException notProtobuf) {
      throw new CorruptFrameException("a frame holds no Raft message", notProtobuf);
    } catch (IllegalArgumentException senseless) {
      throw new CorruptFrameException(
          "a frame holds an invalid Raft message: " + senseless.getMessage(), senseless);
    }
  }

  private static RaftEnvelope decode(WireMessage wire) {
    return new RaftEnvelope(
        new MemberId(wire.getFrom()), new MemberId(wire.getTo()), RaftMessages.fromWire(wire));
  }

  /**
   * Returns whether a missing reply indicates a dead connection.
   *
   * <p>Vote requests count although members with an active leader ignore them (dissertation
   * §4.2.3), so an ignored candidate reconnects every few seconds. The alternative is worse: a
   * partitioned member that sends only vote requests would never detect its dead connections.
   */
  @Override
  public boolean awaitsReply(RaftEnvelope envelope) {
    return switch (envelope.message()) {
      case Message.Heartbeat request -> true;
      case Message.HeartbeatReply reply -> false;
      case Message.AppendRequest request -> true;
      case Message.AppendAccepted reply -> false;
      case Message.PreVoteRequest request -> true;
      case Message.VoteRequest request -> true;
      case Message.SnapshotChunk request -> true;
      case Message.ReadRequest request -> false;
      case Message.ReadReply reply -> false;
      case Message.PreVoteReply reply -> false;
      case Message.VoteReply reply -> false;
      case Message.AppendRejected reply -> false;
      case Message.SnapshotReply reply -> false;
      case Message.TimeoutNow order -> false;
    };
  }
}
