package dev.swarmsim.raft.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.wire.WireConfiguration;
import dev.swarmsim.raft.wire.WireEntry;
import dev.swarmsim.raft.wire.WireMember;
import dev.swarmsim.raft.wire.WirePosition;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class WireTypesProperties {
  private interface Parse {
    void from(byte[] bytes) throws InvalidProtocolBufferException;
  }

  @Property(tries = 1000, seed = "20260111")
  void anyBytesDecodeOrThrowIllegalArgument(@ForAll long seed) {
    var random = new Random(seed);
    byte[] bytes = new byte[random.nextInt(80)];
    random.nextBytes(bytes);

    tryOut(bytes, all -> WireTypes.fromWire(WireEntry.parseFrom(all)));
    tryOut(bytes, all -> WireTypes.fromWire(WireMember.parseFrom(all)));
    tryOut(bytes, all -> WireTypes.fromWire(WireConfiguration.parseFrom(all)));
    tryOut(bytes, all -> WireTypes.fromWire(WirePosition.parseFrom(all)));
  }

  @Property(tries = 1000, seed = "20260112")
  void anyNumbersDecodeOrThrowIllegalArgument(@ForAll long seed) {
    var random = new Random(seed);
    var members = WireConfiguration.newBuilder();
    for (int i = random.nextInt(4); i >= 0; i--) {
      members.addVoters(member(random));
    }
    if (random.nextBoolean()) {
      members.addLearners(member(random)).addOutgoing(member(random)).addDemoted(member(random));
    }
    var entry = WireEntry.newBuilder().setIndex(number(random)).setTerm(number(random));
    if (random.nextBoolean()) {
      entry.setMembership(members);
    } else {
      entry.setCommand(ByteString.copyFromUtf8("c"));
    }

    tryOut(
        entry.build().toByteArray(),
        bytes -> {
          Entry read = WireTypes.fromWire(WireEntry.parseFrom(bytes));
          assertEquals(read, WireTypes.fromWire(WireTypes.toWire(read)));
        });
  }

  private static WireMember member(Random random) {
    return WireMember.newBuilder()
        .setId(number(random))
        .setAddress("a" + random.nextInt(3))
        .build();
  }

  private static long number(Random random) {
    return switch (random.nextInt(4)) {
      case 0 -> 0;
      case 1 -> -1 - random.nextInt(3);
      case 2 -> random.nextLong();
      default -> 1 + random.nextInt(4);
    };
  }

  private static void tryOut(byte[] bytes, Parse parse) {
    try {
      parse.from(bytes);
    } catch (InvalidProtocolBufferException | IllegalArgumentException error) {
      // Callers that decode bytes catch both, and report them with the source of the bytes.
    }
  }
}
