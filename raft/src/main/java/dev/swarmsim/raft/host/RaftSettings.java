package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.transport.LinkConfig;
import dev.swarmsim.raft.transport.NettyTransport;

/**
 * Settings of a {@link RaftServer}. New settings are only in {@link RaftServerOptions}.
 *
 * @param id this member's id
 * @param address listen address, also used by peers, as {@code host:port}
 * @param cluster name of the group; connections from other clusters are rejected
 * @param founders initial membership of a new group, the same on all its members; empty for a
 *     member that joins later. Ignored once the storage contains a log
 * @param raft protocol parameters
 * @param storage location of the log
 * @param snapshotEveryEntries applied entries between snapshots, which compact the log; at least 1
 * @param links connection timeouts and back-off
 * @param maxFrameBytes maximum message size in both directions; must fit {@code
 *     raft.maxMessageBytes()}, a command of {@link dev.swarmsim.raft.RaftNode#MAX_COMMAND_BYTES}
 *     and a snapshot chunk
 * @param metrics metrics callbacks
 */
public record RaftSettings(
    MemberId id,
    String address,
    String cluster,
    Configuration founders,
    RaftConfig raft,
    Storage storage,
    int snapshotEveryEntries,
    LinkConfig links,
    int maxFrameBytes,
    RaftMetrics metrics) {
  /**
   * Space for the rest of a message besides entries or a snapshot chunk, mostly a configuration.
   */
  private static final int MESSAGE_OVERHEAD_BYTES = 64 << 10;

  /** A snapshot every 100,000 entries. */
  public static final int DEFAULT_SNAPSHOT_EVERY_ENTRIES = 100_000;

  public RaftSettings {
    if (snapshotEveryEntries < 1) {
      throw new IllegalArgumentException(
          "snapshotEveryEntries must be at least 1, not " + snapshotEveryEntries);
    }
    int largest =
        Math.max(
            Math.max(raft.maxMessageBytes(), RaftNode.MAX_COMMAND_BYTES),
            raft.snapshotChunkBytes());
    if (maxFrameBytes < (long) largest + MESSAGE_OVERHEAD_BYTES) {
      throw new IllegalArgumentException(
          "maxFrameBytes (%d) must be %d more than the largest message (%d)"
              .formatted(maxFrameBytes, MESSAGE_OVERHEAD_BYTES, largest));
    }
  }

  /**
   * Returns settings for an initial member, with {@link RaftConfig#local()} and default timeouts.
   */
  public static RaftSettings founder(
      MemberId id, String cluster, Configuration founders, Storage storage) {
    Member self =
        founders
            .member(id)
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "member %s is not among the initial members %s"
                        .formatted(id, founders.members())));
    return of(id, self.address(), cluster, founders, storage);
  }

  /** Returns settings for a member that will be added to an existing group. */
  public static RaftSettings joiner(Member self, String cluster, Storage storage) {
    return of(self.id(), self.address(), cluster, Configuration.EMPTY, storage);
  }

  private static RaftSettings of(
      MemberId id, String address, String cluster, Configuration founders, Storage storage) {
    return new RaftSettings(
        id,
        address,
        cluster,
        founders,
        RaftConfig.local(),
        storage,
        DEFAULT_SNAPSHOT_EVERY_ENTRIES,
        LinkConfig.DEFAULT,
        NettyTransport.Settings.DEFAULT_MAX_FRAME_BYTES,
        RaftMetrics.NONE);
  }

  /** Converts to the successor; the settings that only it has get their defaults. */
  public RaftServerOptions toOptions() {
    return new RaftServerOptions(this);
  }

  /** Returns a copy with other protocol parameters. */
  public RaftSettings withRaft(RaftConfig other) {
    return new RaftSettings(
        id,
        address,
        cluster,
        founders,
        other,
        storage,
        snapshotEveryEntries,
        links,
        maxFrameBytes,
        metrics);
  }

  /** Returns a copy with another snapshot interval. */
  public RaftSettings withSnapshotEveryEntries(int entries) {
    return new RaftSettings(
        id, address, cluster, founders, raft, storage, entries, links, maxFrameBytes, metrics);
  }

  /** Returns a copy with the given metrics callbacks. */
  public RaftSettings withMetrics(RaftMetrics other) {
    return new RaftSettings(
        id,
        address,
        cluster,
        founders,
        raft,
        storage,
        snapshotEveryEntries,
        links,
        maxFrameBytes,
        other);
  }
}
