package dev.swarmsim.raft.transport;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.codec.FieldReader;
import dev.swarmsim.raft.codec.FieldWriter;
import dev.swarmsim.raft.wire.WireMessage;
import io.netty.buffer.ByteBuf;
import java.util.Optional;

/**
 * Fast path that encodes and decodes the most frequent messages without protobuf objects. The bytes
 * are those of {@code WireMessage}; anything unusual falls back to the generated classes.
 */
final class EnvelopeBytes {
  private static final int FROM = WireMessage.FROM_FIELD_NUMBER;
  private static final int TO = WireMessage.TO_FIELD_NUMBER;
  private static final int TERM = WireMessage.TERM_FIELD_NUMBER;

  /** Room for an envelope with a {@link NumbersBody}. */
  static final int SMALL_BYTES = 48;

  private volatile AppendBody lastAppend;

  /** Encodes a frequent message. Writes nothing and returns false for any other. */
  boolean write(RaftEnvelope envelope, ByteBuf out) {
    if (envelope.message() instanceof Message.AppendRequest append) {
      FieldWriter head = head(envelope);
      out.writeBytes(head.array(), 0, head.size());
      body(append).writeTo(out);
      return true;
    }
    Optional<NumbersBody> numbers = NumbersBody.of(envelope.message());
    if (numbers.isPresent()) {
      FieldWriter fields = head(envelope);
      numbers.get().write(fields);
      out.writeBytes(fields.array(), 0, fields.size());
    }
    return numbers.isPresent();
  }

  private static FieldWriter head(RaftEnvelope envelope) {
    var fields = new FieldWriter(SMALL_BYTES);
    fields.number(FROM, envelope.from().value());
    fields.number(TO, envelope.to().value());
    fields.number(TERM, envelope.message().term());
    return fields;
  }

  private AppendBody body(Message.AppendRequest append) {
    AppendBody body = lastAppend;
    if (body == null || !body.encodes(append)) {
      body = new AppendBody(append);
      lastAppend = body;
    }
    return body;
  }

  /**
   * Decodes a frequent message in the form that {@link #write} produces.
   *
   * @return empty for anything else, which the generated classes must parse
   * @throws IllegalArgumentException if a field is invalid
   */
  static Optional<RaftEnvelope> read(byte[] bytes) {
    var in = new FieldReader(bytes);
    long from = in.number(FROM);
    long to = in.number(TO);
    long term = in.number(TERM);
    long field = in.nestedField();
    int outer = in.enter();
    Optional<Message> message =
        field == WireMessage.APPEND_REQUEST_FIELD_NUMBER
            ? AppendBody.read(term, in)
            : NumbersBody.read(field, term, in);
    in.leave(outer);
    return message.isPresent() && in.isComplete()
        ? Optional.of(new RaftEnvelope(new MemberId(from), new MemberId(to), message.get()))
        : Optional.empty();
  }
}
