package dev.swarmsim.simulator.machine.disk;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.HardState;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** A simple model of a log's content after a write, and a generator of valid writes. */
final class LogModel {
  private static final Configuration MEMBERS =
      Configuration.of(List.of(new Member(new MemberId(1), "one:2377", "n1")));

  private LogModel() {}

  /** The state after a write. */
  static DurableState after(DurableState before, Effect.Persist write) {
    HardState hardState = write.hardState().orElse(before.hardState());
    Optional<Snapshot> snapshot = write.snapshot().or(before::snapshot);
    long start = snapshot.map(each -> each.last().index()).orElse(0L);
    boolean continues =
        write.snapshot().isEmpty()
            || write.snapshot().map(Snapshot::last).equals(before.snapshot().map(Snapshot::last))
            || before.entries().stream()
                .anyMatch(
                    entry -> Optional.of(entry.position()).equals(snapshot.map(Snapshot::last)));
    long end = write.entries().isEmpty() ? Long.MAX_VALUE : write.entries().getFirst().index();
    Stream<Entry> kept =
        before.entries().stream()
            .filter(entry -> continues && entry.index() > start && entry.index() < end);
    return new DurableState(
        hardState, snapshot, Stream.concat(kept, write.entries().stream()).toList());
  }

  /** A random write that fits the state. */
  static Effect.Persist write(DurableState before, RandomGenerator random) {
    long start = before.snapshot().map(each -> each.last().index()).orElse(0L);
    int held = before.entries().size();
    long term = before.hardState().term() + random.nextInt(2);
    return switch (random.nextInt(8)) {
      case 0 -> write(Optional.of(state(term + 1, random)), Optional.empty(), List.of());
      case 1 -> {
        // A cut: begins somewhere inside.
        long first = start + 1 + random.nextInt(held + 1);
        yield write(Optional.empty(), Optional.empty(), entries(first, term + 1, random));
      }
      case 2 -> {
        if (held == 0) {
          yield write(Optional.empty(), Optional.of(snapshot(start + 5, term + 1)), List.of());
        }
        Entry last = before.entries().get(random.nextInt(held));
        yield write(Optional.empty(), Optional.of(snapshot(last.index(), last.term())), List.of());
      }
      case 3 -> {
        // From a leader of another history, far ahead, with entries behind it.
        long index = start + held + 1 + random.nextInt(5);
        yield write(
            Optional.of(state(term + 1, random)),
            Optional.of(snapshot(index, term + 1)),
            entries(index + 1, term + 1, random));
      }
      default ->
          write(
              random.nextBoolean() ? Optional.of(state(term, random)) : Optional.empty(),
              Optional.empty(),
              entries(start + held + 1, Math.max(1, term), random));
    };
  }

  private static Effect.Persist write(
      Optional<HardState> state, Optional<Snapshot> snapshot, List<Entry> entries) {
    return new Effect.Persist(1, state, snapshot, entries, true);
  }

  private static HardState state(long term, RandomGenerator random) {
    return new HardState(term, Optional.of(new MemberId(1 + random.nextInt(5))), random.nextInt(9));
  }

  private static Snapshot snapshot(long index, long term) {
    return new Snapshot(
        new LogPosition(index, term), MEMBERS, ByteString.copyFromUtf8("at " + index));
  }

  private static List<Entry> entries(long first, long term, RandomGenerator random) {
    var entries = new ArrayList<Entry>();
    int count = 1 + random.nextInt(3);
    for (int i = 0; i < count; i++) {
      byte[] command = new byte[random.nextInt(20)];
      random.nextBytes(command);
      entries.add(new Entry(first + i, term, new Entry.Command(ByteString.copyFrom(command))));
    }
    return entries;
  }
}
