package dev.swarmsim.testkit.raft;

import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.host.RaftServerOptions;
import dev.swarmsim.raft.host.Storage;
import dev.swarmsim.raft.storage.HeapDisk;
import dev.swarmsim.simulator.base.time.RandomStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The settings of the library in one run. Some of its defaults depend on the heap, and a run must
 * not, so these are those of a heap of 2 GiB.
 */
record GroupSettings(
    RaftConfig raft,
    int snapshotEveryEntries,
    long snapshotEveryBytes,
    long catchUpBytes,
    long logCacheBytes,
    long maxLogBytes,
    long maxResultBytes) {
  private static final long EIGHTH_OF_HEAP = 256L << 20;

  // About 6 entries, 40 entries and 6 results.
  private static final long SMALL_CACHE_BYTES = 700;
  private static final long SMALL_LOG_BYTES = 4500;
  private static final long FEW_RESULT_BYTES = 800;

  /** One run in this many has only defaults. */
  private static final int RUNS_PER_DEFAULT = 8;

  static final GroupSettings DEFAULTS = libraryDefaults();

  /** With these, snapshots are sent often and in parts. */
  static final GroupSettings FIXED =
      new GroupSettings(
          DEFAULTS.raft.but().entriesForSlowFollowers(5).snapshotChunkBytes(1024).build(),
          10,
          DEFAULTS.snapshotEveryBytes,
          64L << 20,
          DEFAULTS.logCacheBytes,
          DEFAULTS.maxLogBytes,
          DEFAULTS.maxResultBytes);

  private static GroupSettings libraryDefaults() {
    RaftServerOptions options =
        RaftServerOptions.joiner(
                new Member(new MemberId(1), "m1:1", ""),
                GroupMember.CLUSTER,
                new Storage.OnDisk(new HeapDisk()))
            .build();
    return new GroupSettings(
        options.raft(),
        options.snapshotEveryEntries(),
        options.snapshotEveryBytes(),
        options.catchUpBytes(),
        EIGHTH_OF_HEAP,
        options.maxLogBytes(),
        options.maxResultBytes());
  }

  /** Draws each setting from its own stream, so that adding one changes no other. */
  static GroupSettings random(RandomStreams streams) {
    if (streams.stream("settings", "defaults").nextInt(RUNS_PER_DEFAULT) == 0) {
      return DEFAULTS;
    }
    RaftConfig usual = DEFAULTS.raft;
    RaftConfig raft =
        usual
            .but()
            .entriesForSlowFollowers(
                draw(streams, "entriesForSlowFollowers", usual.entriesForSlowFollowers(), 0, 5))
            .snapshotChunkBytes(
                draw(streams, "snapshotChunkBytes", usual.snapshotChunkBytes(), 32, 1024))
            .maxMessageBytes(draw(streams, "maxMessageBytes", usual.maxMessageBytes(), 1, 250))
            .maxInflight(draw(streams, "maxInflight", usual.maxInflight(), 1, 4))
            .gatherBytes(draw(streams, "gatherBytes", usual.gatherBytes(), 0, 100))
            .build();
    return new GroupSettings(
        raft,
        draw(streams, "snapshotEveryEntries", DEFAULTS.snapshotEveryEntries, 2, 10),
        draw(streams, "snapshotEveryBytes", DEFAULTS.snapshotEveryBytes, 50L, 400L),
        draw(streams, "catchUpBytes", DEFAULTS.catchUpBytes, 0L, 3000L),
        draw(streams, "logCacheBytes", DEFAULTS.logCacheBytes, SMALL_CACHE_BYTES, 3000L),
        draw(streams, "maxLogBytes", DEFAULTS.maxLogBytes, 2000L, SMALL_LOG_BYTES),
        draw(streams, "maxResultBytes", DEFAULTS.maxResultBytes, 300L, FEW_RESULT_BYTES));
  }

  private static <T> T draw(RandomStreams streams, String name, T usual, T tiny, T small) {
    List<T> values = List.of(usual, usual, tiny, small);
    return values.get(streams.stream("settings", name).nextInt(values.size()));
  }

  /** Returns these settings with those that a test has given, or that its operations need. */
  GroupSettings with(
      Optional<RaftConfig> givenRaft, OptionalInt givenEntries, Set<GroupOperation> operations) {
    boolean slow = operations.contains(GroupOperation.SLOW_SNAPSHOTS);
    return new GroupSettings(
        givenRaft.orElse(raft),
        givenEntries.orElse(snapshotEveryEntries),
        snapshotEveryBytes,
        catchUpBytes,
        slow ? SMALL_CACHE_BYTES : logCacheBytes,
        slow ? SMALL_LOG_BYTES : maxLogBytes,
        operations.contains(GroupOperation.CLOSE_CLIENTS) ? FEW_RESULT_BYTES : maxResultBytes);
  }

  RaftServerOptions.Builder applyTo(RaftServerOptions.Builder options) {
    return options
        .raft(raft)
        .snapshotEveryEntries(snapshotEveryEntries)
        .snapshotEveryBytes(snapshotEveryBytes)
        .catchUpBytes(catchUpBytes)
        .logCacheBytes(logCacheBytes)
        .maxLogBytes(maxLogBytes)
        .maxResultBytes(maxResultBytes)
        .maxClientBytes(EIGHTH_OF_HEAP)
        // The default of Storage.Files, which users deploy.
        .reuseSegments(true);
  }

  /** Returns a line with those of the drawn settings that differ from the library's defaults. */
  String describe() {
    var changed = new ArrayList<>(values());
    changed.removeAll(DEFAULTS.values());
    return "The settings are the library's defaults"
        + (changed.isEmpty() ? "" : ", except " + String.join(", ", changed))
        + ".\n";
  }

  private List<String> values() {
    return List.of(
        "entriesForSlowFollowers " + raft.entriesForSlowFollowers(),
        "snapshotChunkBytes " + raft.snapshotChunkBytes(),
        "maxMessageBytes " + raft.maxMessageBytes(),
        "maxInflight " + raft.maxInflight(),
        "gatherBytes " + raft.gatherBytes(),
        "snapshotEveryEntries " + snapshotEveryEntries,
        "snapshotEveryBytes " + snapshotEveryBytes,
        "catchUpBytes " + catchUpBytes,
        "logCacheBytes " + logCacheBytes,
        "maxLogBytes " + maxLogBytes,
        "maxResultBytes " + maxResultBytes);
  }
}
