package dev.swarmsim.raft.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.wire.WireConfiguration;
import dev.swarmsim.raft.wire.WireEntry;
import dev.swarmsim.raft.wire.WireMember;
import dev.swarmsim.raft.wire.WirePosition;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes and reads entries and log positions as fields of a message, without protobuf objects. The
 * bytes are those of {@link WireTypes}. An invalid value makes the reader {@linkplain
 * FieldReader#fail fail}, so that the generated classes parse the message and name the error.
 */
public final class LogFields {
  private static final Entry.Payload NOOP = new Entry.Noop();

  /** The usual size of an entry's tags, lengths, index and term. */
  private static final int ENTRY_BYTES = 12;

  private LogFields() {}

  /** Returns an estimate of the bytes that {@link #writeEntries} writes. */
  public static int estimate(List<Entry> entries) {
    long bytes = 0;
    for (int i = 0; i < entries.size(); i++) {
      bytes += estimate(entries.get(i));
    }
    return Math.toIntExact(bytes);
  }

  private static int estimate(Entry entry) {
    return ENTRY_BYTES + (entry.payload() instanceof Entry.Command(var data) ? data.size() : 0);
  }

  /** Writes a {@code WirePosition}. */
  public static void writePosition(int field, LogPosition position, FieldWriter out) {
    int begun = out.begin(field, 0);
    out.number(WirePosition.INDEX_FIELD_NUMBER, position.index());
    out.number(WirePosition.TERM_FIELD_NUMBER, position.term());
    out.end(begun);
  }

  /** Reads a {@code WirePosition}, after its tag. */
  public static LogPosition readPosition(FieldReader in) {
    int outer = in.enter();
    long index = in.number(WirePosition.INDEX_FIELD_NUMBER);
    long term = in.number(WirePosition.TERM_FIELD_NUMBER);
    in.leave(outer);
    if (index < 0 || term < 0) {
      in.fail();
      return LogPosition.ORIGIN;
    }
    return new LogPosition(index, term);
  }

  /** Writes a repeated {@code WireEntry}. */
  public static void writeEntries(int field, List<Entry> entries, FieldWriter out) {
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(i);
      int begun = out.begin(field, estimate(entry));
      out.number(WireEntry.INDEX_FIELD_NUMBER, entry.index());
      out.number(WireEntry.TERM_FIELD_NUMBER, entry.term());
      switch (entry.payload()) {
        case Entry.Command(var data) -> out.bytes(WireEntry.COMMAND_FIELD_NUMBER, data);
        case Entry.Membership(var configuration) -> writeMembership(configuration, out);
        case Entry.Noop() -> {
          // A no-op has no payload field.
        }
      }
      out.end(begun);
    }
  }

  private static void writeMembership(Configuration configuration, FieldWriter out) {
    int begun = out.begin(WireEntry.MEMBERSHIP_FIELD_NUMBER, 0);
    writeMembers(WireConfiguration.VOTERS_FIELD_NUMBER, configuration.voters(), out);
    writeMembers(WireConfiguration.OUTGOING_FIELD_NUMBER, configuration.outgoing(), out);
    writeMembers(WireConfiguration.LEARNERS_FIELD_NUMBER, configuration.learners(), out);
    writeMembers(WireConfiguration.DEMOTED_FIELD_NUMBER, configuration.demoted(), out);
    out.number(WireConfiguration.LEAVES_ITSELF_FIELD_NUMBER, configuration.leavesItself() ? 1 : 0);
    out.end(begun);
  }

  private static void writeMembers(int field, List<Member> members, FieldWriter out) {
    for (Member member : members) {
      int begun = out.begin(field, 0);
      out.number(WireMember.ID_FIELD_NUMBER, member.id().value());
      out.text(WireMember.ADDRESS_FIELD_NUMBER, member.address());
      out.text(WireMember.NAME_FIELD_NUMBER, member.name());
      out.end(begun);
    }
  }

  /** Reads a repeated {@code WireEntry} whose indexes are consecutive. */
  public static List<Entry> readEntries(int field, FieldReader in) {
    List<Entry> entries = new ArrayList<>();
    long previous = 0;
    while (in.skipTag(field)) {
      int outer = in.enter();
      long index = in.number(WireEntry.INDEX_FIELD_NUMBER);
      long term = in.number(WireEntry.TERM_FIELD_NUMBER);
      entries.add(new Entry(index, term, readPayload(in)));
      in.leave(outer);
      if (index <= 0 || term <= 0 || (previous != 0 && index != previous + 1)) {
        in.fail();
      }
      previous = index;
    }
    return List.copyOf(entries);
  }

  private static Entry.Payload readPayload(FieldReader in) {
    if (in.skipTag(WireEntry.COMMAND_FIELD_NUMBER)) {
      return new Entry.Command(in.bytes());
    }
    return in.skipTag(WireEntry.MEMBERSHIP_FIELD_NUMBER) ? readMembership(in) : NOOP;
  }

  private static Entry.Payload readMembership(FieldReader in) {
    try {
      return new Entry.Membership(WireTypes.fromWire(WireConfiguration.parseFrom(in.bytes())));
    } catch (InvalidProtocolBufferException | IllegalArgumentException invalid) {
      in.fail();
      return NOOP;
    }
  }
}
