package dev.swarmsim.raft.session;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.swarmsim.raft.session.wire.WireInSession;
import dev.swarmsim.raft.session.wire.WireOpen;
import dev.swarmsim.raft.session.wire.WireSessionCommand;

/** Command for a {@link SessionMachine}. */
public sealed interface SessionCommand {
  /** Opens a session; the result is {@link SessionAnswer.Opened}. */
  record Open() implements SessionCommand {}

  /**
   * A command that is applied once, however often it is committed.
   *
   * @param session id from {@link SessionAnswer.Opened}
   * @param sequence unique number within the session, starting at 1; a retry uses the same number
   * @param lowestUnanswered lowest sequence number whose result the client still needs, at most
   *     {@code sequence}; commands below it are no longer applied
   * @param command the application's command
   */
  record InSession(long session, long sequence, long lowestUnanswered, ByteString command)
      implements SessionCommand {
    public InSession {
      if (sequence < 1 || lowestUnanswered < 1 || lowestUnanswered > sequence) {
        throw new IllegalArgumentException(
            "1 <= lowestUnanswered (%d) <= sequence (%d) must hold"
                .formatted(lowestUnanswered, sequence));
      }
    }
  }

  /** A command outside any session: applied as often as it is committed. */
  record Alone(ByteString command) implements SessionCommand {}

  /** Encodes the command for the log. */
  default ByteString encode() {
    var wire = WireSessionCommand.newBuilder();
    switch (this) {
      case Open() -> wire.setOpen(WireOpen.getDefaultInstance());
      case Alone(var command) -> wire.setAlone(command);
      case InSession(var session, var sequence, var lowestUnanswered, var command) ->
          wire.setInSession(
              WireInSession.newBuilder()
                  .setSession(session)
                  .setSequence(sequence)
                  .setLowestUnanswered(lowestUnanswered)
                  .setCommand(command));
    }
    return wire.build().toByteString();
  }

  /**
   * Decodes the output of {@link #encode}.
   *
   * @throws IllegalArgumentException if the bytes are invalid
   */
  static SessionCommand decode(ByteString bytes) {
    WireSessionCommand wire;
    try {
      wire = WireSessionCommand.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("invalid session command: " + e.getMessage(), e);
    }
    return switch (wire.getKindCase()) {
      case OPEN -> new Open();
      case ALONE -> new Alone(wire.getAlone());
      case IN_SESSION -> {
        WireInSession in = wire.getInSession();
        yield new InSession(
            in.getSession(), in.getSequence(), in.getLowestUnanswered(), in.getCommand());
      }
      case UPKEEP ->
          throw new IllegalArgumentException("invalid session command: only a leader logs upkeep");
      case KIND_NOT_SET ->
          throw new IllegalArgumentException("invalid session command: it is empty");
    };
  }
}
