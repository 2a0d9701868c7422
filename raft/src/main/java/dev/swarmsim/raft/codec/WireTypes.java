package dev.swarmsim.raft.codec;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.wire.WireConfiguration;
import dev.swarmsim.raft.wire.WireEntry;
import dev.swarmsim.raft.wire.WireMember;
import dev.swarmsim.raft.wire.WirePosition;
import java.util.List;

/**
 * Converts Raft's records to and from protobuf messages.
 *
 * <p>Encoding never fails. Decoding treats its input as untrusted and throws an {@link
 * IllegalArgumentException} that names the invalid value. Entries are validated one by one; the
 * caller must check that they are consecutive.
 */
public final class WireTypes {
  private WireTypes() {}

  /** Encodes a member. */
  public static WireMember toWire(Member member) {
    return WireMember.newBuilder()
        .setId(member.id().value())
        .setAddress(member.address())
        .setName(member.name())
        .build();
  }

  /** Decodes a member; its id must be at least 1. */
  public static Member fromWire(WireMember wire) {
    return new Member(new MemberId(wire.getId()), wire.getAddress(), wire.getName());
  }

  /** Encodes a configuration. */
  public static WireConfiguration toWire(Configuration configuration) {
    var wire = WireConfiguration.newBuilder();
    configuration.voters().forEach(member -> wire.addVoters(toWire(member)));
    configuration.outgoing().forEach(member -> wire.addOutgoing(toWire(member)));
    configuration.learners().forEach(member -> wire.addLearners(toWire(member)));
    configuration.demoted().forEach(member -> wire.addDemoted(toWire(member)));
    wire.setLeavesItself(configuration.leavesItself());
    return wire.build();
  }

  /** Decodes a configuration; all members must be valid. */
  public static Configuration fromWire(WireConfiguration wire) {
    return new Configuration(
        members(wire.getVotersList()),
        members(wire.getOutgoingList()),
        members(wire.getLearnersList()),
        members(wire.getDemotedList()),
        wire.getLeavesItself());
  }

  /** Encodes a log position. */
  public static WirePosition toWire(LogPosition position) {
    return WirePosition.newBuilder().setIndex(position.index()).setTerm(position.term()).build();
  }

  /** Decodes a log position; 0@0 is the position before the first entry. */
  public static LogPosition fromWire(WirePosition wire) {
    if (wire.getIndex() < 0 || wire.getTerm() < 0) {
      throw new IllegalArgumentException(
          "a position has an index and a term of 0 or more, not "
              + wire.getIndex()
              + "@"
              + wire.getTerm());
    }
    return new LogPosition(wire.getIndex(), wire.getTerm());
  }

  /** Encodes an entry; a no-op has no payload. */
  public static WireEntry toWire(Entry entry) {
    var wire = WireEntry.newBuilder().setIndex(entry.index()).setTerm(entry.term());
    switch (entry.payload()) {
      case Entry.Noop() -> wire.clearPayload();
      case Entry.Command(var data) -> wire.setCommand(data);
      case Entry.Membership(var configuration) -> wire.setMembership(toWire(configuration));
    }
    return wire.build();
  }

  /** Decodes an entry; index and term must be at least 1 and the payload type must be known. */
  public static Entry fromWire(WireEntry wire) {
    if (wire.getIndex() <= 0 || wire.getTerm() <= 0) {
      throw new IllegalArgumentException(
          "an entry has an index and a term of 1 or more, not "
              + wire.getIndex()
              + "@"
              + wire.getTerm());
    }
    return new Entry(wire.getIndex(), wire.getTerm(), payload(wire));
  }

  private static Entry.Payload payload(WireEntry wire) {
    return switch (wire.getPayloadCase()) {
      case COMMAND -> new Entry.Command(wire.getCommand());
      case MEMBERSHIP -> new Entry.Membership(fromWire(wire.getMembership()));
      case PAYLOAD_NOT_SET -> {
        // A payload type from a newer version is an unknown field. Do not treat it as a no-op.
        if (!wire.getUnknownFields().isEmpty()) {
          throw new IllegalArgumentException(
              "entry "
                  + wire.getIndex()
                  + "@"
                  + wire.getTerm()
                  + " is of a kind that this version does not know (field "
                  + wire.getUnknownFields().asMap().keySet()
                  + ")");
        }
        yield new Entry.Noop();
      }
    };
  }

  private static List<Member> members(List<WireMember> wire) {
    return wire.stream().map(WireTypes::fromWire).toList();
  }
}
