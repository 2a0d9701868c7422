package dev.swarmsim.raft.transport;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.codec.FieldReader;
import dev.swarmsim.raft.codec.FieldWriter;
import dev.swarmsim.raft.wire.WireMessage;
import java.util.Optional;

/**
 * Message body with up to two numbers, in fields 1 and 2: heartbeats and most replies.
 *
 * @param first as an unsigned varint; 0 is not written
 * @param second likewise
 */
record NumbersBody(int field, long first, long second) {
  private static final int FIRST = 1;
  private static final int SECOND = 2;

  /** Returns the body, or empty for any other message. */
  static Optional<NumbersBody> of(Message message) {
    return Optional.ofNullable(
        switch (message) {
          case Message.Heartbeat m ->
              new NumbersBody(WireMessage.HEARTBEAT_FIELD_NUMBER, m.commit(), m.round());
          case Message.HeartbeatReply m ->
              new NumbersBody(
                  WireMessage.HEARTBEAT_REPLY_FIELD_NUMBER,
                  m.round(),
                  CodedOutputStream.encodeZigZag64(m.clockNanos()));
          case Message.AppendAccepted m ->
              new NumbersBody(WireMessage.APPEND_ACCEPTED_FIELD_NUMBER, m.match(), 0);
          default -> null;
        });
  }

  /** Decodes a body, or returns empty if it is not in the form that {@link #write} produces. */
  static Optional<Message> read(long field, long term, FieldReader in) {
    var body = new NumbersBody((int) field, in.number(FIRST), in.number(SECOND));
    return body.field() == field ? Optional.ofNullable(body.message(term)) : Optional.empty();
  }

  private Message message(long term) {
    return switch (field) {
      case WireMessage.HEARTBEAT_FIELD_NUMBER -> new Message.Heartbeat(term, first, second);
      case WireMessage.HEARTBEAT_REPLY_FIELD_NUMBER ->
          new Message.HeartbeatReply(term, first, CodedInputStream.decodeZigZag64(second));
      case WireMessage.APPEND_ACCEPTED_FIELD_NUMBER -> new Message.AppendAccepted(term, first);
      default -> null;
    };
  }

  /** Writes the body as its {@code WireMessage} field. */
  void write(FieldWriter out) {
    int begun = out.begin(field, 0);
    out.number(FIRST, first);
    out.number(SECOND, second);
    out.end(begun);
  }
}
