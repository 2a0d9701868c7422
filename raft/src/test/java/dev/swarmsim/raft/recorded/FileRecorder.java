package dev.swarmsim.raft.recorded;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.HardState;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Snapshot;
import dev.swarmsim.raft.host.LoopbackPorts;
import dev.swarmsim.raft.host.RaftServerOptions;
import dev.swarmsim.raft.host.Storage;
import dev.swarmsim.raft.kv.KeyValueClient;
import dev.swarmsim.raft.kv.KeyValueMembers;
import dev.swarmsim.raft.kv.KeyValueNode;
import dev.swarmsim.raft.storage.FileDisk;
import dev.swarmsim.raft.storage.WriteAheadLog;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Writes the recorded files. Uses public classes only, so that it runs against the program of any
 * commit:
 *
 * <pre>java -cp cli/target/swarmsim.jar FileRecorder.java DIRECTORY</pre>
 */
final class FileRecorder {
  private static final int MEMBERS = 3;
  private static final int SNAPSHOT_EVERY_ENTRIES = 12;

  private FileRecorder() {}

  /** Writes into the directory, which must not exist, and halts like a killed process. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path directory = Path.of(arguments[0]);
    Files.createDirectories(directory);
    entries(directory.resolve("entries"));
    snapshot(directory.resolve("snapshot"));
    cut(directory.resolve("cut"));
    keyValues(directory.resolve("key-values"));
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path lock : files.filter(file -> file.endsWith("LOCK")).toList()) {
        Files.delete(lock);
      }
    }
    Runtime.getRuntime().halt(0);
  }

  /** Two segments: votes, entries, and a suffix that entries of a later term replace. */
  private static void entries(Path directory) {
    WriteAheadLog log = open(directory, 200);
    write(log, state(1, 1, 0), commands(1, 3, 1));
    write(log, state(1, 1, 2), commands(4, 6, 1));
    write(log, state(2, 3, 2), List.of());
    write(log, state(2, 3, 4), commands(5, 5, 2));
    write(log, state(3, 2, 4), List.of(new Entry(6, 3, new Entry.Noop())));
  }

  /** A snapshot up to entry 4, entries behind it, and a vote. */
  private static void snapshot(Path directory) {
    WriteAheadLog log = open(directory, WriteAheadLog.Options.DEFAULT.segmentBytes());
    write(log, state(2, 1, 0), commands(1, 5, 2));
    var last = new LogPosition(4, 2);
    var group = Configuration.of(List.of(new Member(new MemberId(1), "one:2377", "n1")));
    var data = ByteString.copyFromUtf8("state at 4");
    log.write(
        new Effect.Persist(
            1, Optional.empty(), Optional.of(new Snapshot(last, group, data)), List.of(), true));
    log.sync();
    write(log, state(2, 1, 5), commands(6, 7, 2));
    write(log, state(3, 2, 5), List.of());
  }

  /** The last of three records ends five bytes early. */
  private static void cut(Path directory) throws IOException {
    try (WriteAheadLog log = open(directory, WriteAheadLog.Options.DEFAULT.segmentBytes())) {
      write(log, state(1, 1, 0), commands(1, 2, 1));
      write(log, state(1, 1, 1), commands(3, 3, 1));
      write(log, state(2, 2, 1), commands(4, 5, 2));
    }
    Path segment = directory.resolve("raft/log-00000000000000000001.wal");
    try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
      file.truncate(file.size() - 5);
    }
  }

  /** Three members; {@code after} is written when each of them has taken a snapshot. */
  private static void keyValues(Path directory) throws IOException, InterruptedException {
    var texts = new ArrayList<String>();
    for (int id = 1; id <= MEMBERS; id++) {
      texts.add(id + "=" + LoopbackPorts.freeAddress() + "/" + LoopbackPorts.freeAddress());
    }
    Configuration founders = KeyValueMembers.parse(texts);
    for (Member member : founders.voters()) {
      var storage = new Storage.Files(directory.resolve("member-" + member.id()));
      var settings =
          RaftServerOptions.founder(member.id(), "swarmsim-raft-node", founders, storage)
              .snapshotEveryEntries(SNAPSHOT_EVERY_ENTRIES)
              .build();
      var raft = settings.raft().but().entriesForSlowFollowers(0).build();
      var _ = KeyValueNode.start(settings.but().raft(raft).build(), member.name());
    }
    List<String> clientAddresses = founders.voters().stream().map(Member::name).toList();
    try (var client = new KeyValueClient(clientAddresses, Duration.ofSeconds(30))) {
      client.put("colour", "dark red");
      client.put("size", "1");
      client.delete("size");
      while (snapshots(directory) < MEMBERS) {
        client.append("steps", "x");
        TimeUnit.MILLISECONDS.sleep(100);
      }
      client.put("after", "the snapshot");
    }
  }

  private static long snapshots(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(file -> file.toString().endsWith(".snap")).count();
    }
  }

  private static WriteAheadLog open(Path directory, long segmentBytes) {
    return WriteAheadLog.open(
            FileDisk.open(directory), "raft", new WriteAheadLog.Options(segmentBytes))
        .log();
  }

  private static void write(WriteAheadLog log, HardState state, List<Entry> entries) {
    log.write(new Effect.Persist(1, Optional.of(state), Optional.empty(), entries, true));
    log.sync();
  }

  private static HardState state(long term, long vote, long commit) {
    return new HardState(term, Optional.of(new MemberId(vote)), commit);
  }

  private static List<Entry> commands(long first, long last, long term) {
    return LongStream.rangeClosed(first, last)
        .mapToObj(index ->
            new Entry(index, term, new Entry.Command(ByteString.copyFromUtf8("command " + index))))
        .toList();
  }
}
