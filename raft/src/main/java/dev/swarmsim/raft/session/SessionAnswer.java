package dev.swarmsim.raft.session;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.swarmsim.raft.session.wire.WireSessionAnswer;

/** Result of a command to a {@link SessionMachine}. */
public sealed interface SessionAnswer {
  /** The session was opened. */
  record Opened(long session) implements SessionAnswer {}

  /** The command was applied, now or earlier, with this result. */
  record Done(ByteString answer) implements SessionAnswer {}

  /** The session no longer exists. The command was not applied now, but may have been earlier. */
  record Expired(long session) implements SessionAnswer {}

  /**
   * The result is no longer cached: the client released it, the cache reached a limit, or a state
   * machine with its own disk has restarted. The command was not applied now, but may have been
   * earlier.
   */
  record Settled(long sequence) implements SessionAnswer {}

  /** The proposal is not a valid {@link SessionCommand}; nothing was applied. */
  record Malformed(String why) implements SessionAnswer {}

  /** Encodes the result for the client. */
  default ByteString encode() {
    var wire = WireSessionAnswer.newBuilder();
    switch (this) {
      case Opened(var session) -> wire.setOpened(session);
      case Done(var result) -> wire.setDone(result);
      case Expired(var session) -> wire.setExpired(session);
      case Settled(var sequence) -> wire.setSettled(sequence);
      case Malformed(var why) -> wire.setMalformed(why);
    }
    return wire.build().toByteString();
  }

  /**
   * Decodes the output of {@link #encode}.
   *
   * @throws IllegalArgumentException if the bytes are invalid
   */
  static SessionAnswer decode(ByteString bytes) {
    WireSessionAnswer wire;
    try {
      wire = WireSessionAnswer.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("invalid session result: " + e.getMessage(), e);
    }
    return switch (wire.getKindCase()) {
      case OPENED -> new Opened(wire.getOpened());
      case DONE -> new Done(wire.getDone());
      case EXPIRED -> new Expired(wire.getExpired());
      case SETTLED -> new Settled(wire.getSettled());
      case MALFORMED -> new Malformed(wire.getMalformed());
      case KIND_NOT_SET ->
          throw new IllegalArgumentException("invalid session result: it is empty");
    };
  }
}
