package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.transport.LinkConfig;

/**
 * Immutable options of a {@link RaftServer}; the successor of the record {@link RaftSettings},
 * which cannot gain new settings.
 *
 * <pre>{@code
 * RaftServerOptions.founder(id, "tickets", founders, storage).snapshotEveryEntries(10_000).build()
 * }</pre>
 */
public final class RaftServerOptions {
  /** The settings that the record has, validated by it. Later settings are fields beside it. */
  private final RaftSettings settings;

  RaftServerOptions(RaftSettings settings) {
    this.settings = settings;
  }

  /**
   * Returns a builder for an initial member of a new group.
   *
   * @param founders the initial members, the same on all of them
   * @throws IllegalArgumentException if the id is not among them
   */
  public static Builder founder(
      MemberId id, String cluster, Configuration founders, Storage storage) {
    return RaftSettings.founder(id, cluster, founders, storage).toOptions().but();
  }

  /** Returns a builder for a member that will be added to an existing group. */
  public static Builder joiner(Member self, String cluster, Storage storage) {
    return RaftSettings.joiner(self, cluster, storage).toOptions().but();
  }

  /** Returns a builder initialized with these options. */
  public Builder but() {
    return new Builder(this);
  }

  /** Returns this member's id. */
  public MemberId id() {
    return settings.id();
  }

  /** Returns the listen address, also used by peers, as {@code host:port}. */
  public String address() {
    return settings.address();
  }

  /** Returns the name of the group. Connections from other groups are rejected. */
  public String cluster() {
    return settings.cluster();
  }

  /** Returns the initial membership, which is ignored once there is a log; empty for a joiner. */
  public Configuration founders() {
    return settings.founders();
  }

  /** Returns the location of the log. */
  public Storage storage() {
    return settings.storage();
  }

  /** Returns the value of {@link Builder#raft}. */
  public RaftConfig raft() {
    return settings.raft();
  }

  /** Returns the value of {@link Builder#snapshotEveryEntries}. */
  public int snapshotEveryEntries() {
    return settings.snapshotEveryEntries();
  }

  /** Returns the value of {@link Builder#links}. */
  public LinkConfig links() {
    return settings.links();
  }

  /** Returns the value of {@link Builder#maxFrameBytes}. */
  public int maxFrameBytes() {
    return settings.maxFrameBytes();
  }

  /** Returns the value of {@link Builder#metrics}. */
  public RaftMetrics metrics() {
    return settings.metrics();
  }

  /** Builder for {@link RaftServerOptions}. */
  public static final class Builder {
    private final RaftServerOptions from;
    private RaftConfig raft;
    private int snapshotEveryEntries;
    private LinkConfig links;
    private int maxFrameBytes;
    private RaftMetrics metrics;

    private Builder(RaftServerOptions from) {
      this.from = from;
      raft = from.raft();
      snapshotEveryEntries = from.snapshotEveryEntries();
      links = from.links();
      maxFrameBytes = from.maxFrameBytes();
      metrics = from.metrics();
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
     * Builds the options.
     *
     * @throws IllegalArgumentException if a value is out of range
     */
    public RaftServerOptions build() {
      return new RaftServerOptions(
          new RaftSettings(
              from.id(),
              from.address(),
              from.cluster(),
              from.founders(),
              raft,
              from.storage(),
              snapshotEveryEntries,
              links,
              maxFrameBytes,
              metrics));
    }
  }
}
