package dev.swarmsim.raft.recorded;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
import dev.swarmsim.raft.session.SessionAnswer;
import dev.swarmsim.raft.session.SessionMachine;
import dev.swarmsim.raft.session.SessionUpkeep;
import dev.swarmsim.raft.storage.FileDisk;
import dev.swarmsim.raft.storage.MemoryDisk;
import dev.swarmsim.raft.storage.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs of earlier versions are read and continued. */
class RecordedLogTest {
  @TempDir private Path directory;

  @Test
  void votesEntriesAndAReplacedSuffixAreRead() throws IOException {
    DurableState expected =
        new DurableState(
            state(3, 2, 4),
            Optional.empty(),
            List.of(
                command(1, 1),
                command(2, 1),
                command(3, 1),
                command(4, 1),
                command(5, 2),
                new Entry(6, 3, new Entry.Noop())));

    assertReadAndContinued(Recording.ENTRIES, expected, 0);
  }

  @Test
  void snapshotAndTheEntriesBehindItAreRead() throws IOException {
    var group = Configuration.of(List.of(new Member(new MemberId(1), "one:2377", "n1")));
    var snapshot =
        new Snapshot(new LogPosition(4, 2), group, ByteString.copyFromUtf8("state at 4"));
    DurableState expected =
        new DurableState(
            state(3, 2, 5),
            Optional.of(snapshot),
            List.of(command(5, 2), command(6, 2), command(7, 2)));

    assertReadAndContinued(Recording.SNAPSHOT, expected, 0);
  }

  @Test
  void truncatedRecordIsDropped() throws IOException {
    DurableState expected =
        new DurableState(
            state(1, 1, 1), Optional.empty(), List.of(command(1, 1), command(2, 1), command(3, 1)));

    assertReadAndContinued(Recording.CUT, expected, 53);
  }

  @Test
  void newGroupKeepsItsResultLimitAndItsSession() throws IOException {
    Recording.in(Path.of("src/test/resources/recorded/new-group-7c0d0f5/member")).copyTo(directory);
    var transcript = new SessionRecorder.Transcript();
    var machine = new SessionMachine(transcript);
    List<Entry> entries;

    try (var disk = FileDisk.open(directory)) {
      var opened = WriteAheadLog.open(disk, "raft", WriteAheadLog.Options.DEFAULT);
      opened.log().close();
      entries = opened.state().entries();
    }
    for (Entry entry : entries) {
      if (entry.payload() instanceof Entry.Command(var data)) {
        machine.apply(entry.index(), data);
      }
    }
    // The session's id is the index of the entry that opened it.
    ByteString retried = machine.apply(7, SessionRecorder.command(4, 1, 1, "x").encode());

    assertEquals(6, entries.size());
    assertEquals(
        Optional.of(new SessionUpkeep(32 << 20, 0)),
        SessionUpkeep.decode(((Entry.Command) entries.get(2).payload()).data()));
    assertEquals(
        new SessionAnswer.Done(ByteString.copyFromUtf8("a")), SessionAnswer.decode(retried));
    assertEquals("ab", transcript.text());
  }

  @Test
  void reusedSegmentIsReadWithoutItsOlderRecords() {
    MemoryDisk disk =
        Recording.in(Path.of("src/test/resources/recorded/swl2-d3509ad/member")).disk();

    var opened = WriteAheadLog.open(disk, "raft", WriteAheadLog.Options.DEFAULT);

    var snapshot =
        new Snapshot(new LogPosition(20, 1), ReusedSegmentRecorder.GROUP, ByteString.EMPTY);
    List<Entry> entries = List.of(ReusedSegmentRecorder.entry(21), ReusedSegmentRecorder.entry(22));
    assertEquals(
        new DurableState(ReusedSegmentRecorder.STATE, Optional.of(snapshot), entries),
        opened.state());
    assertEquals(0, opened.recovery().cutBytes());
  }

  /** The release 6a13389 wrote the same formats as 70f2199. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "swl1-ssn1-70f2199/entries",
        "swl1-ssn1-70f2199/cut",
        "swl1-ssn1-70f2199/snapshot",
        "ssn2-078c7a8/member",
        "ended-sessions-393dc52/member",
        "new-group-7c0d0f5/member",
        "swl2-38a71d5/member",
        "swl2-linked/member"
      })
  void logIsContinuedInSegmentsThatCanBeReused(String name) {
    Recording recording = Recording.in(Path.of("src/test/resources/recorded", name));
    var options = WriteAheadLog.Options.DEFAULT;
    DurableState recorded = WriteAheadLog.open(recording.disk(), "raft", options).state();
    MemoryDisk disk = recording.disk();
    HardState later = state(99, 3, recorded.hardState().commit());

    try (var log = WriteAheadLog.openReusingSegments(disk, "raft", options, 1 << 20).log()) {
      log.write(new Effect.Persist(1, Optional.of(later), Optional.empty(), List.of(), true));
      log.sync();
    }

    assertEquals(
        new DurableState(later, recorded.snapshot(), recorded.entries()),
        WriteAheadLog.open(disk, "raft", options).state());
  }

  private void assertReadAndContinued(String name, DurableState expected, long cutBytes)
      throws IOException {
    Recording.of(name).copyTo(directory);
    long next = expected.entries().getLast().index() + 1;
    HardState later = state(9, 3, next);

    try (var disk = FileDisk.open(directory)) {
      var opened = WriteAheadLog.open(disk, "raft", WriteAheadLog.Options.DEFAULT);
      assertEquals(expected, opened.state());
      assertEquals(cutBytes, opened.recovery().cutBytes());
      opened
          .log()
          .write(
              new Effect.Persist(
                  1, Optional.of(later), Optional.empty(), List.of(command(next, 9)), true));
      opened.log().sync();
      opened.log().close();
    }

    List<Entry> entries =
        Stream.concat(expected.entries().stream(), Stream.of(command(next, 9))).toList();
    try (var disk = FileDisk.open(directory)) {
      var opened = WriteAheadLog.open(disk, "raft", WriteAheadLog.Options.DEFAULT);
      opened.log().close();
      assertEquals(new DurableState(later, expected.snapshot(), entries), opened.state());
    }
  }

  private static HardState state(long term, long vote, long commit) {
    return new HardState(term, Optional.of(new MemberId(vote)), commit);
  }

  private static Entry command(long index, long term) {
    return new Entry(index, term, new Entry.Command(ByteString.copyFromUtf8("command " + index)));
  }
}
