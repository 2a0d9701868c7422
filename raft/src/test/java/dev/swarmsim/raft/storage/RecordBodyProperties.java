package dev.swarmsim.raft.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.HardState;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.codec.FieldReader;
import dev.swarmsim.raft.codec.FieldWriter;
import dev.swarmsim.raft.codec.WireTypes;
import dev.swarmsim.raft.wire.WireRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.random.RandomGenerator;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class RecordBodyProperties {
  /** Numbers of every length that a varint can have. */
  private static long number(RandomGenerator random) {
    return random.nextLong() >>> (1 + random.nextInt(63));
  }

  @Property(tries = 2000, seed = "20260102")
  void bytesAreThoseOfTheGeneratedClass(@ForAll long seed) throws IOException {
    RecordBody body = body(new Random(seed));

    byte[] bytes = encoded(body);

    assertArrayEquals(generated(body).toByteArray(), bytes);
    assertEquals(generated(body), WireRecord.parseFrom(bytes));
  }

  @Property(tries = 1000, seed = "20260102")
  void writtenRecordTakesTheFastPath(@ForAll long seed) {
    RecordBody body = body(new Random(seed));

    assertEquals(Optional.of(body), RecordBody.read(new FieldReader(encoded(body))));
  }

  @Property(tries = 500, seed = "20260102")
  void recordIsReadFromTheMiddleOfAnArray(@ForAll long seed) {
    var random = new Random(seed);
    RecordBody body = body(random);
    byte[] bytes = encoded(body);
    byte[] segment = new byte[bytes.length + 40];
    random.nextBytes(segment);
    System.arraycopy(bytes, 0, segment, 16, bytes.length);

    assertEquals(
        Optional.of(body), RecordBody.read(new FieldReader(segment, 16, 16 + bytes.length)));
  }

  @Property(tries = 5000, seed = "20260102")
  void fastPathAcceptsOnlyWhatTheGeneratedClassReads(@ForAll long seed) throws IOException {
    var random = new Random(seed);
    byte[] bytes = encoded(body(random));
    Assume.that(bytes.length > 0);
    bytes[random.nextInt(Math.min(bytes.length, random.nextBoolean() ? 40 : 4000))] =
        (byte) random.nextInt();

    Optional<RecordBody> fast = RecordBody.read(new FieldReader(bytes));

    if (fast.isPresent()) {
      assertEquals(RecordBody.of(WireRecord.parseFrom(bytes)), fast.get());
    }
  }

  @Property(tries = 500, seed = "20260102")
  void generatedClassGivesTheSameRecord(@ForAll long seed) {
    RecordBody body = body(new Random(seed));

    assertEquals(body, RecordBody.of(generated(body)));
  }

  private static byte[] encoded(RecordBody body) {
    var out = new FieldWriter(0);
    body.write(out);
    return Arrays.copyOf(out.array(), out.size());
  }

  private static RecordBody body(RandomGenerator random) {
    return new RecordBody(
        random.nextBoolean() ? Optional.of(hardState(random)) : Optional.empty(),
        entries(random),
        random.nextInt(4) == 0
            ? Optional.of(new LogPosition(number(random), number(random)))
            : Optional.empty());
  }

  private static HardState hardState(RandomGenerator random) {
    Optional<MemberId> vote =
        random.nextBoolean() ? Optional.of(new MemberId(1 + number(random) / 2)) : Optional.empty();
    return new HardState(number(random), vote, number(random));
  }

  private static List<Entry> entries(RandomGenerator random) {
    var entries = new ArrayList<Entry>();
    int count = random.nextInt(5);
    long first = 1 + number(random) / 2;
    for (int i = 0; i < count; i++) {
      entries.add(new Entry(first + i, 1 + number(random) / 2, payload(random)));
    }
    return entries;
  }

  private static Entry.Payload payload(RandomGenerator random) {
    return switch (random.nextInt(4)) {
      case 0 -> new Entry.Noop();
      case 1 -> new Entry.Membership(members(random));
      default -> {
        byte[] command =
            new byte[random.nextInt(List.of(3, 140, 400, 17_000).get(random.nextInt(4)))];
        random.nextBytes(command);
        yield new Entry.Command(ByteString.copyFrom(command));
      }
    };
  }

  private static Configuration members(RandomGenerator random) {
    var voters = new ArrayList<Member>();
    int count = 1 + random.nextInt(5);
    for (int i = 1; i <= count; i++) {
      voters.add(new Member(new MemberId(i), "host" + i + ":" + random.nextInt(65536), "n" + i));
    }
    return Configuration.of(voters);
  }

  private static WireRecord generated(RecordBody body) {
    var record = WireRecord.newBuilder();
    body.hardState()
        .ifPresent(state ->
            record.setHardState(
                WireRecord.HardState.newBuilder()
                    .setTerm(state.term())
                    .setVote(state.vote().map(MemberId::value).orElse(0L))
                    .setCommit(state.commit())));
    body.entries().forEach(entry -> record.addEntries(WireTypes.toWire(entry)));
    body.snapshot().ifPresent(position -> record.setSnapshot(WireTypes.toWire(position)));
    return record.build();
  }
}
