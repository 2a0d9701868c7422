package dev.swarmsim.raft.transport;

import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.codec.FieldReader;
import dev.swarmsim.raft.codec.FieldWriter;
import dev.swarmsim.raft.codec.LogFields;
import dev.swarmsim.raft.wire.WireMessage;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Optional;

/**
 * An append request, encoded as its {@code WireMessage} field. A leader encodes a batch once for
 * all followers.
 */
final class AppendBody {
  private static final int PREVIOUS = WireMessage.AppendRequest.PREVIOUS_FIELD_NUMBER;
  private static final int ENTRIES = WireMessage.AppendRequest.ENTRIES_FIELD_NUMBER;
  private static final int COMMIT = WireMessage.AppendRequest.COMMIT_FIELD_NUMBER;

  /** Room for all that is not an entry. */
  private static final int FRAME_BYTES = 48;

  private final Message.AppendRequest request;
  private final FieldWriter fields;

  AppendBody(Message.AppendRequest request) {
    int estimate = LogFields.estimate(request.entries());
    this.request = request;
    this.fields = new FieldWriter(withMargin(estimate));
    int begun = fields.begin(WireMessage.APPEND_REQUEST_FIELD_NUMBER, estimate);
    LogFields.writePosition(PREVIOUS, request.previous(), fields);
    LogFields.writeEntries(ENTRIES, request.entries(), fields);
    fields.number(COMMIT, request.commit());
    fields.end(begun);
  }

  static int expectedBytes(Message.AppendRequest request) {
    return withMargin(LogFields.estimate(request.entries()));
  }

  private static int withMargin(int entryBytes) {
    return FRAME_BYTES + entryBytes + entryBytes / 16;
  }

  /** Returns whether another request has the same bytes. Its term is in the envelope. */
  boolean encodes(Message.AppendRequest other) {
    return request.previous().equals(other.previous())
        && request.commit() == other.commit()
        && request.entries().equals(other.entries());
  }

  void writeTo(ByteBuf out) {
    out.writeBytes(fields.array(), 0, fields.size());
  }

  /** Decodes a body, or returns empty if it is not in the form that this class writes. */
  static Optional<Message> read(long term, FieldReader in) {
    if (!in.skipTag(PREVIOUS)) {
      return Optional.empty();
    }
    LogPosition previous = LogFields.readPosition(in);
    List<Entry> entries = LogFields.readEntries(ENTRIES, in);
    return entries.isEmpty() || entries.getFirst().index() == previous.index() + 1
        ? Optional.of(new Message.AppendRequest(term, previous, entries, in.number(COMMIT)))
        : Optional.empty();
  }
}
