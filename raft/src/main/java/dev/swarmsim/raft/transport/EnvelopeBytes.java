package dev.swarmsim.raft.transport;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.codec.EntryBytes;
import dev.swarmsim.raft.wire.WireMessage;
import java.io.IOException;
import java.util.Optional;

/**
 * Fast path that encodes and decodes the most frequent messages without protobuf objects. The bytes
 * are those of {@code WireMessage}; anything unusual falls back to the generated classes.
 */
final class EnvelopeBytes {
  private static final int FROM = WireMessage.FROM_FIELD_NUMBER;
  private static final int TO = WireMessage.TO_FIELD_NUMBER;
  private static final int TERM = WireMessage.TERM_FIELD_NUMBER;

  private EnvelopeBytes() {}

  /**
   * Returns the encoded size of a message.
   *
   * @param bodySize the result of {@code body.size()}
   */
  static int size(RaftEnvelope envelope, WireBody body, int bodySize) {
    return EntryBytes.sizeOfNumber(FROM, envelope.from().value())
        + EntryBytes.sizeOfNumber(TO, envelope.to().value())
        + EntryBytes.sizeOfNumber(TERM, envelope.message().term())
        + nestedSize(body.field(), bodySize);
  }

  static void write(RaftEnvelope envelope, WireBody body, int bodySize, CodedOutputStream out)
      throws IOException {
    EntryBytes.writeNumber(FROM, envelope.from().value(), out);
    EntryBytes.writeNumber(TO, envelope.to().value(), out);
    EntryBytes.writeNumber(TERM, envelope.message().term(), out);
    beginNested(body.field(), bodySize, out);
    body.write(out);
  }

  /**
   * Decodes a frequent message in the form that {@link #write} produces.
   *
   * @return empty for anything else, which the generated classes must parse
   * @throws IllegalArgumentException if a field is invalid
   */
  static Optional<RaftEnvelope> read(byte[] bytes) throws IOException {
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

  /** Returns the size of a nested message, including tag and length. */
  static int nestedSize(int field, int size) {
    return CodedOutputStream.computeTagSize(field)
        + CodedOutputStream.computeUInt32SizeNoTag(size)
        + size;
  }

  static void beginNested(int field, int size, CodedOutputStream out) throws IOException {
    out.writeTag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
    out.writeUInt32NoTag(size);
  }
}
