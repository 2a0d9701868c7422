package dev.swarmsim.cli.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.cli.FakeSimulator;
import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.HardState;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.storage.FileDisk;
import dev.swarmsim.raft.storage.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WalCommandTest {
  private static final String SEGMENT = "log-00000000000000000001.wal";

  private final TestTerminal shell = new TestTerminal(FakeSimulator.held());
  @TempDir private Path member;

  @Test
  void logIsShownByRecordWithAVerdict() {
    writeLog();

    var result = shell.type("wal", member.toString());

    assertEquals(0, result.exitCode(), result.err());
    assertEquals(
        """
        log-00000000000000000001.wal 16 17 ok #1 term=2 vote=1 commit=0 entries=1: \
        1@2 command(3 bytes)
        log-00000000000000000001.wal 49 11 ok #2 entries=1: 2@2 command(3 bytes)
        recovery would accept this: 1 segments, 2 records; term 2, vote 1, commit 0, snapshot \
        none, last entry 2 of term 2
        """,
        result.out());
    assertEquals(result.out(), shell.type("wal", member.resolve("raft").toString()).out());
  }

  @Test
  void tornTailIsReportedAsTruncated() throws IOException {
    writeLog();
    byte[] bytes = Files.readAllBytes(segment());
    Files.write(segment(), Arrays.copyOf(bytes, bytes.length - 1));

    var result = shell.type("wal", member.toString());

    assertEquals(0, result.exitCode(), result.err());
    assertTrue(
        result.lastLine().contains(" torn bytes off " + SEGMENT + " at byte 49"), result.out());
    assertEquals(bytes.length - 1, Files.size(segment()));
  }

  @Test
  void unrecoverableLogExitsWithOneAndGivesThePosition() throws IOException {
    writeLog();
    byte[] bytes = Files.readAllBytes(segment());
    bytes[40] ^= 1;
    Files.write(segment(), bytes);

    var result = shell.type("wal", member.toString());

    assertEquals(1, result.exitCode());
    assertTrue(
        result.lastLine().startsWith("recovery would reject this: raft/" + SEGMENT + ": byte 16: "),
        result.out());
  }

  @Test
  void snapshotWithoutALogExitsWithOne() throws IOException {
    String snapshot = "raft/snapshot-00000000000000000002-00000000000000000002.snap";
    Files.createDirectory(member.resolve("raft"));
    Files.createFile(member.resolve(snapshot));

    var result = shell.type("wal", member.toString());

    assertEquals(1, result.exitCode());
    assertTrue(
        result.lastLine().contains(snapshot + ": byte 0: the log of this snapshot is missing"),
        result.out());
  }

  @Test
  void missingDirectoryIsAUserError() {
    var result = shell.type("wal", member.resolve("none").toString());

    assertEquals(2, result.exitCode());
    assertEquals(
        "error: no such directory \"%s\"; specify the member's data directory\n"
            .formatted(member.resolve("none")),
        result.err());
  }

  @Test
  void directoryWithoutALogIsAUserError() {
    var result = shell.type("wal", member.toString());

    assertEquals(2, result.exitCode());
    assertTrue(result.err().startsWith("error: no log in \"" + member + "\""), result.err());
  }

  private Path segment() {
    return member.resolve("raft").resolve(SEGMENT);
  }

  private void writeLog() {
    try (FileDisk disk = FileDisk.open(member);
        WriteAheadLog log = WriteAheadLog.open(disk, "raft", WriteAheadLog.Options.DEFAULT).log()) {
      log.write(write(1, Optional.of(new HardState(2, Optional.of(new MemberId(1)), 0)), "one"));
      log.sync();
      log.write(write(2, Optional.empty(), "two"));
      log.sync();
    }
  }

  private static Effect.Persist write(long index, Optional<HardState> state, String command) {
    var payload = new Entry.Command(ByteString.copyFromUtf8(command));
    return new Effect.Persist(
        index, state, Optional.empty(), List.of(new Entry(index, 2, payload)), true);
  }
}
