package dev.swarmsim.raft.transport;

import com.google.protobuf.CodedOutputStream;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.codec.EntryBytes;
import dev.swarmsim.raft.codec.WireTypes;
import dev.swarmsim.raft.wire.WireConfiguration;
import dev.swarmsim.raft.wire.WireEntry;
import dev.swarmsim.raft.wire.WireMessage;
import dev.swarmsim.raft.wire.WirePosition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Encodes and decodes an append request: a log position and the entries after it. */
record AppendBody(Message.AppendRequest request) implements WireBody {
  private static final int PREVIOUS = WireMessage.AppendRequest.PREVIOUS_FIELD_NUMBER;
  private static final int ENTRIES = WireMessage.AppendRequest.ENTRIES_FIELD_NUMBER;
  private static final int COMMIT = WireMessage.AppendRequest.COMMIT_FIELD_NUMBER;
  private static final int PREVIOUS_INDEX = WirePosition.INDEX_FIELD_NUMBER;
  private static final int PREVIOUS_TERM = WirePosition.TERM_FIELD_NUMBER;
  private static final int INDEX = WireEntry.INDEX_FIELD_NUMBER;
  private static final int TERM = WireEntry.TERM_FIELD_NUMBER;
  private static final int COMMAND = WireEntry.COMMAND_FIELD_NUMBER;
  private static final int MEMBERSHIP = WireEntry.MEMBERSHIP_FIELD_NUMBER;
  private static final Entry.Payload NOOP = new Entry.Noop();

  @Override
  public int field() {
    return WireMessage.APPEND_REQUEST_FIELD_NUMBER;
  }

  /** Returns the encoded size, in time linear in the number of entries. */
  @Override
  public int size() {
    int size = EnvelopeBytes.nestedSize(PREVIOUS, positionSize(request.previous()));
    for (Entry entry : request.entries()) {
      size += EnvelopeBytes.nestedSize(ENTRIES, EntryBytes.size(entry));
    }
    return size + EntryBytes.sizeOfNumber(COMMIT, request.commit());
  }

  private static int positionSize(LogPosition position) {
    return EntryBytes.sizeOfNumber(PREVIOUS_INDEX, position.index())
        + EntryBytes.sizeOfNumber(PREVIOUS_TERM, position.term());
  }

  @Override
  public void write(CodedOutputStream out) throws IOException {
    LogPosition previous = request.previous();
    EnvelopeBytes.beginNested(PREVIOUS, positionSize(previous), out);
    EntryBytes.writeNumber(PREVIOUS_INDEX, previous.index(), out);
    EntryBytes.writeNumber(PREVIOUS_TERM, previous.term(), out);
    for (Entry entry : request.entries()) {
      EnvelopeBytes.beginNested(ENTRIES, EntryBytes.size(entry), out);
      EntryBytes.write(entry, out);
    }
    EntryBytes.writeNumber(COMMIT, request.commit(), out);
  }

  /** Decodes a body, or returns empty if it is not in the form that {@link #write} produces. */
  static Optional<Message> read(long term, FieldReader in) throws IOException {
    if (!in.skipTag(PREVIOUS)) {
      return Optional.empty();
    }
    int outer = in.enter();
    long previousIndex = in.number(PREVIOUS_INDEX);
    long previousTerm = in.number(PREVIOUS_TERM);
    in.leave(outer);
    if (previousIndex < 0 || previousTerm < 0) {
      return Optional.empty();
    }
    List<Entry> entries = new ArrayList<>();
    while (in.skipTag(ENTRIES)) {
      outer = in.enter();
      var entry = new Entry(in.number(INDEX), in.number(TERM), readPayload(in));
      in.leave(outer);
      if (entry.index() <= 0
          || entry.term() <= 0
          || entry.index() != previousIndex + entries.size() + 1) {
        return Optional.empty();
      }
      entries.add(entry);
    }
    var previous = new LogPosition(previousIndex, previousTerm);
    return Optional.of(new Message.AppendRequest(term, previous, entries, in.number(COMMIT)));
  }

  private static Entry.Payload readPayload(FieldReader in) throws IOException {
    if (in.skipTag(COMMAND)) {
      return new Entry.Command(in.bytes());
    }
    return in.skipTag(MEMBERSHIP)
        ? new Entry.Membership(WireTypes.fromWire(WireConfiguration.parseFrom(in.bytes())))
        : NOOP;
  }
}
