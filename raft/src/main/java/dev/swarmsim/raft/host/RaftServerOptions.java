package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.transport.LinkConfig;
import dev.swarmsim.raft.transport.NettyTransport;
import java.util.Objects;

/**
 * Immutable options of a {@link RaftServer}.
 *
 * <pre>{@code
 * RaftServerOptions.founder(id, "tickets", founders, storage).snapshotEveryEntries(10_000).build()
 * }</pre>
 */
public final class RaftServerOptions {
  /** Space in a message besides its entries or snapshot chunk, mostly for a configuration. */
  private static final int MESSAGE_OVERHEAD_BYTES = 64 << 10;

  static final int DEFAULT_SNAPSHOT_EVERY_ENTRIES = 100_000;
  private static final long DEFAULT_SNAPSHOT_EVERY_BYTES = 64L << 20;
  private static final long DEFAULT_MAX_LOG_BYTES = 16L << 30;
  private static final long DEFAULT_MAX_RESULT_BYTES = 32L << 20;
  private static final int DEFAULT_MAX_CLIENT_CONNECTIONS = 4096;

  private final MemberId id;
  private final String address;
  private final String cluster;
  private final Configuration founders;
  private final Storage storage;
  private final RaftConfig raft;
  private final int snapshotEveryEntries;
  private final LinkConfig links;
  private final int maxFrameBytes;
  private final RaftMetrics metrics;
  private final long snapshotEveryBytes;
  private final long catchUpBytes;
  private final long snapshotBytesPerSecond;
  private final long logCacheBytes;
  private final long maxLogBytes;
  private final long maxResultBytes;
  private final long maxClientBytes;
  private final int maxClientConnections;
  private final boolean reuseSegments;
  private final System.Logger logger;

  /** Creates the default options. */
  private RaftServerOptions(Member self, String cluster, Configuration founders, Storage storage) {
    long heapBytes = Runtime.getRuntime().maxMemory();
    this.id = self.id();
    this.address = self.address();
    this.cluster = cluster;
    this.founders = founders;
    this.storage = storage;
    raft = RaftConfig.local();
    snapshotEveryEntries = DEFAULT_SNAPSHOT_EVERY_ENTRIES;
    links = LinkConfig.DEFAULT;
    maxFrameBytes = NettyTransport.Settings.DEFAULT_MAX_FRAME_BYTES;
    metrics = RaftMetrics.NONE;
    snapshotEveryBytes = DEFAULT_SNAPSHOT_EVERY_BYTES;
    catchUpBytes = Long.MAX_VALUE;
    snapshotBytesPerSecond = Long.MAX_VALUE;
    logCacheBytes = heapBytes / 8;
    maxLogBytes = storage instanceof Storage.Memory ? heapBytes / 3 : DEFAULT_MAX_LOG_BYTES;
    maxResultBytes = DEFAULT_MAX_RESULT_BYTES;
    maxClientBytes = Math.max(16L << 20, heapBytes / 8);
    maxClientConnections = DEFAULT_MAX_CLIENT_CONNECTIONS;
    reuseSegments = storage instanceof Storage.Files;
    logger = System.getLogger("dev.swarmsim.raft");
  }

  private RaftServerOptions(Builder builder) {
    id = builder.from.id;
    address = builder.from.address;
    cluster = builder.from.cluster;
    founders = builder.from.founders;
    storage = builder.from.storage;
    raft = builder.raft;
    snapshotEveryEntries = (int) atLeast(1, builder.snapshotEveryEntries, "snapshotEveryEntries");
    links = builder.links;
    maxFrameBytes = fitting(builder.maxFrameBytes, raft);
    metrics = builder.metrics;
    snapshotEveryBytes = atLeast(1, builder.snapshotEveryBytes, "snapshotEveryBytes");
    catchUpBytes = atLeast(0, builder.catchUpBytes, "catchUpBytes");
    snapshotBytesPerSecond = atLeast(1, builder.snapshotBytesPerSecond, "snapshotBytesPerSecond");
    logCacheBytes = atLeast(1, builder.logCacheBytes, "logCacheBytes");
    maxLogBytes = atLeast(1, builder.maxLogBytes, "maxLogBytes");
    maxResultBytes = atLeast(1, builder.maxResultBytes, "maxResultBytes");
    maxClientBytes = atLeast(1 << 20, builder.maxClientBytes, "maxClientBytes");
    maxClientConnections = (int) atLeast(1, builder.maxClientConnections, "maxClientConnections");
    reuseSegments = builder.reuseSegments;
    logger = Objects.requireNonNull(builder.logger, "logger");
  }

  private static long atLeast(long least, long value, String name) {
    if (value < least) {
      throw new IllegalArgumentException(
          "%s must be at least %d, not %d".formatted(name, least, value));
    }
    return value;
  }

  private static int fitting(int maxFrameBytes, RaftConfig raft) {
    int largest =
        Math.max(
            Math.max(raft.maxMessageBytes(), RaftNode.MAX_COMMAND_BYTES),
            raft.snapshotChunkBytes());
    if (maxFrameBytes < (long) largest + MESSAGE_OVERHEAD_BYTES) {
      throw new IllegalArgumentException(
          "maxFrameBytes (%d) must be %d more than the largest message (%d)"
              .formatted(maxFrameBytes, MESSAGE_OVERHEAD_BYTES, largest));
    }
    return maxFrameBytes;
  }

  /**
   * Returns a builder for an initial member of a new group.
   *
   * @param founders the initial members, the same on all of them
   * @throws IllegalArgumentException if the id is not among them
   */
  public static Builder founder(
      MemberId id, String cluster, Configuration founders, Storage storage) {
    Member self =
        founders
            .member(id)
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "member %s is not among the initial members %s"
                        .formatted(id, founders.members())));
    return new RaftServerOptions(self, cluster, founders, storage).but();
  }

  /** Returns a builder for a member that will be added to an existing group. */
  public static Builder joiner(Member self, String cluster, Storage storage) {
    return new RaftServerOptions(self, cluster, Configuration.EMPTY, storage).but();
  }

  /** Returns a builder initialized with these options. */
  public Builder but() {
    return new Builder(this);
  }

  /** Returns this member's id. */
  public MemberId id() {
    return id;
  }

  /** Returns the listen address, also used by peers, as {@code host:port}. */
  public String address() {
    return address;
  }

  /** Returns the name of the group. Connections from other groups are rejected. */
  public String cluster() {
    return cluster;
  }

  /** Returns the initial membership, which is ignored once there is a log; empty for a joiner. */
  public Configuration founders() {
    return founders;
  }

  /** Returns the location of the log. */
  public Storage storage() {
    return storage;
  }

  /** Returns the value of {@link Builder#raft}. */
  public RaftConfig raft() {
    return raft;
  }

  /** Returns the value of {@link Builder#snapshotEveryEntries}. */
  public int snapshotEveryEntries() {
    return snapshotEveryEntries;
  }

  /** Returns the value of {@link Builder#links}. */
  public LinkConfig links() {
    return links;
  }

  /** Returns the value of {@link Builder#maxFrameBytes}. */
  public int maxFrameBytes() {
    return maxFrameBytes;
  }

  /** Returns the value of {@link Builder#metrics}. */
  public RaftMetrics metrics() {
    return metrics;
  }

  /** Returns the value of {@link Builder#snapshotEveryBytes}. */
  public long snapshotEveryBytes() {
    return snapshotEveryBytes;
  }

  /** Returns the value of {@link Builder#catchUpBytes}. */
  public long catchUpBytes() {
    return catchUpBytes;
  }

  /** Returns the value of {@link Builder#snapshotBytesPerSecond}. */
  public long snapshotBytesPerSecond() {
    return snapshotBytesPerSecond;
  }

  /** Returns the value of {@link Builder#logCacheBytes}. */
  public long logCacheBytes() {
    return logCacheBytes;
  }

  /** Returns the value of {@link Builder#maxLogBytes}. */
  public long maxLogBytes() {
    return maxLogBytes;
  }

  /** Returns the value of {@link Builder#maxResultBytes}. */
  public long maxResultBytes() {
    return maxResultBytes;
  }

  /** Returns the value of {@link Builder#maxClientBytes}. */
  public long maxClientBytes() {
    return maxClientBytes;
  }

  /** Returns the value of {@link Builder#maxClientConnections}. */
  public int maxClientConnections() {
    return maxClientConnections;
  }

  /** Returns the value of {@link Builder#reuseSegments}. */
  public boolean reuseSegments() {
    return reuseSegments;
  }

  /** Returns the value of {@link Builder#logger}. */
  public System.Logger logger() {
    return logger;
  }

  /**
   * Returns the size of the log at which a follower is left behind, before proposals would fail.
   */
  long effectiveCatchUpBytes() {
    return Math.min(catchUpBytes, maxLogBytes - maxLogBytes / 4);
  }

  /** Returns the shortest election timeout. */
  long electionTimeoutNanos() {
    return raft().electionTicks() * raft().tickNanos();
  }

  /** Builder for {@link RaftServerOptions}. */
  public static final class Builder {
    private final RaftServerOptions from;
    private RaftConfig raft;
    private int snapshotEveryEntries;
    private LinkConfig links;
    private int maxFrameBytes;
    private RaftMetrics metrics;
    private long snapshotEveryBytes;
    private long catchUpBytes;
    private long snapshotBytesPerSecond;
    private long logCacheBytes;
    private long maxLogBytes;
    private long maxResultBytes;
    private long maxClientBytes;
    private int maxClientConnections;
    private boolean reuseSegments;
    private System.Logger logger;

    private Builder(RaftServerOptions from) {
      this.from = from;
      raft = from.raft();
      snapshotEveryEntries = from.snapshotEveryEntries();
      links = from.links();
      maxFrameBytes = from.maxFrameBytes();
      metrics = from.metrics();
      snapshotEveryBytes = from.snapshotEveryBytes();
      catchUpBytes = from.catchUpBytes();
      snapshotBytesPerSecond = from.snapshotBytesPerSecond();
      logCacheBytes = from.logCacheBytes();
      maxLogBytes = from.maxLogBytes();
      maxResultBytes = from.maxResultBytes();
      maxClientBytes = from.maxClientBytes();
      maxClientConnections = from.maxClientConnections();
      reuseSegments = from.reuseSegments();
      logger = from.logger();
    }

    /** Sets the protocol parameters; {@link RaftConfig#local()} by default. */
    public Builder raft(RaftConfig value) {
      raft = value;
      return this;
    }

    /** Sets the number of applied entries between snapshots: at least 1, by default 100,000. */
    public Builder snapshotEveryEntries(int value) {
      snapshotEveryEntries = value;
      return this;
    }

    /** Sets the timeouts and back-off of connections. */
    public Builder links(LinkConfig value) {
      links = value;
      return this;
    }

    /**
     * Sets the maximum message size in both directions. It must exceed the largest batch of
     * entries, command and snapshot chunk by 64 KiB.
     */
    public Builder maxFrameBytes(int value) {
      maxFrameBytes = value;
      return this;
    }

    /** Sets the metrics callbacks; none by default. */
    public Builder metrics(RaftMetrics value) {
      metrics = value;
      return this;
    }

    /**
     * Sets the bytes of applied commands after which a snapshot is taken, even before {@link
     * #snapshotEveryEntries}: at least 1, by default 64 MiB.
     */
    public Builder snapshotEveryBytes(long value) {
      snapshotEveryBytes = value;
      return this;
    }

    /**
     * Sets how large a leader lets its log grow while a follower that responds still needs it, for
     * example during a snapshot transfer. At least 0. Three quarters of {@link #maxLogBytes} are
     * the default, and the most that takes effect.
     */
    public Builder catchUpBytes(long value) {
      catchUpBytes = value;
      return this;
    }

    /**
     * Limits how fast snapshots are written, and separately how fast they are sent, so that the log
     * keeps its share of disk and network. At least 1, by default unlimited.
     */
    public Builder snapshotBytesPerSecond(long value) {
      snapshotBytesPerSecond = value;
      return this;
    }

    /**
     * Sets how much of the log a member keeps in the heap, counting 100 bytes more for each entry.
     * Applied entries that no follower lacks already leave at 16 MiB, if they are on disk or in a
     * snapshot. Older entries are read from disk when they are needed. A leader rejects proposals
     * while this much is not applied yet. At least 1, by default an eighth of the maximum heap.
     */
    public Builder logCacheBytes(long value) {
      logCacheBytes = value;
      return this;
    }

    /**
     * Sets the size of the log after the latest snapshot at which a leader rejects proposals and a
     * follower takes no entries, counting 100 bytes more for each entry. A snapshot begins at half
     * of it. At least 1, by default 16 GiB, and with {@link Storage.Memory} a third of the maximum
     * heap.
     */
    public Builder maxLogBytes(long value) {
      maxLogBytes = value;
      return this;
    }

    /**
     * Sets the limit of the results that all client sessions cache, beyond which the oldest are
     * dropped. The leader's value is logged and then holds on all members. At least 1, by default
     * 32 MiB.
     */
    public Builder maxResultBytes(long value) {
      maxResultBytes = value;
      return this;
    }

    /**
     * Sets the limit of the requests and responses that a client port holds for all its
     * connections. At least 1 MiB, by default an eighth of the maximum heap, but no less than 16
     * MiB.
     */
    public Builder maxClientBytes(long value) {
      maxClientBytes = value;
      return this;
    }

    /**
     * Sets the number of connections on a client port beyond which the one that was idle longest is
     * closed. At least 1, by default 4,096.
     */
    public Builder maxClientConnections(int value) {
      maxClientConnections = value;
      return this;
    }

    /**
     * Sets whether the log overwrites the files of its old segments, which is faster than writing
     * new ones. Releases before 0.4.0 cannot read such a log. By default true for {@link
     * Storage.Files}, and false otherwise.
     */
    public Builder reuseSegments(boolean value) {
      reuseSegments = value;
      return this;
    }

    /** Sets the logger; by default the system logger {@code dev.swarmsim.raft}. */
    public Builder logger(System.Logger value) {
      logger = value;
      return this;
    }

    /**
     * Builds the options.
     *
     * @throws IllegalArgumentException if a value is out of range
     */
    public RaftServerOptions build() {
      return new RaftServerOptions(this);
    }
  }
}
