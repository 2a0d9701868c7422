package dev.swarmsim.raft;

import dev.swarmsim.raft.FollowerStatus.Sending;
import java.util.Optional;

/**
 * A leader's replication state for one follower.
 *
 * <p>Until it finds where the logs match, the leader <em>probes</em> with one append at a time.
 * After an accepted append it <em>replicates</em>, pipelining appends. A follower that needs
 * compacted entries gets a <em>snapshot</em>, one chunk at a time.
 */
final class Progress {
  private final MemberId id;
  private final InflightWindow window;
  private final SafetyRules rules;
  private Sending mode = Sending.PROBE;
  private long match;
  private long next;
  private long commitSent;

  /** Whether a probe is in flight, or was lost and will be resent after a heartbeat reply. */
  private boolean probeSent;

  /** Whether the follower has sent a message since the last quorum check. */
  private boolean active;

  private long lastContactNanos;

  /** Whether there was any contact; until then the last contact time is that of the election. */
  private boolean known;

  private long confirmedRound;
  private final ClockDriftDetector clock = new ClockDriftDetector();

  private Optional<Snapshot> snapshot = Optional.empty();
  private int checksum;
  private long offset;

  /** The latest heartbeat round at the time the current chunk was sent. */
  private long chunkRound;

  /**
   * Creates the state for a follower whose log is unknown.
   *
   * @param active whether it counts as recently active for the removal guard and the next quorum
   *     check
   */
  Progress(
      MemberId id,
      long next,
      InflightWindow window,
      boolean active,
      SafetyRules rules,
      long nowNanos) {
    this.id = id;
    this.next = next;
    this.window = window;
    this.active = active;
    this.rules = rules;
    this.lastContactNanos = nowNanos;
    this.known = active;
  }

  FollowerStatus status() {
    return new FollowerStatus(id, mode, match, next, window.size(), lastContactNanos);
  }

  MemberId id() {
    return id;
  }

  Sending mode() {
    return mode;
  }

  long match() {
    return match;
  }

  long next() {
    return next;
  }

  long commitSent() {
    return commitSent;
  }

  /** Returns the number of appends in flight. */
  int inFlight() {
    return window.size();
  }

  boolean active() {
    return active;
  }

  void setActive(boolean recordContact) {
    active = recordContact;
  }

  void recordContact(long nowNanos) {
    active = true;
    known = true;
    lastContactNanos = nowNanos;
  }

  boolean activeSince(long nanos) {
    return known && lastContactNanos >= nanos;
  }

  /** Returns the latest heartbeat round that the follower acknowledged, or 0. */
  long confirmedRound() {
    return confirmedRound;
  }

  void confirmed(long round) {
    confirmedRound = Math.max(confirmedRound, round);
  }

  ClockDriftDetector clock() {
    return clock;
  }

  boolean maySend() {
    return switch (mode) {
      case PROBE -> !probeSent;
      case REPLICATE -> !window.full();
      case SNAPSHOT -> false;
    };
  }

  /** Records a sent append with the entries from {@link #next()} to {@code lastIndex}. */
  void sent(long lastIndex, long bytes, long commit) {
    commitSent = commit;
    if (mode == Sending.PROBE) {
      probeSent = true;
    } else if (lastIndex >= next) {
      window.sent(lastIndex, bytes);
      next = lastIndex + 1;
    }
  }

  /**
   * Records that the follower's log matches up to the index. Ignores stale replies.
   *
   * @return whether the state changed
   */
  boolean accepted(long index) {
    window.acknowledged(index);
    boolean advanced = index > match;
    match = Math.max(match, index);
    next = Math.max(next, match + 1);
    if (mode == Sending.PROBE && index >= match) {
      replicate();
      return true;
    }
    return advanced;
  }

  /**
   * Records a mismatch at {@code previous} and backs off, but never below the match index.
   *
   * @param mayAgree the last index at which the logs may match
   * @return false if the reply is stale
   */
  boolean rejected(long previous, long mayAgree) {
    boolean current =
        switch (mode) {
          case PROBE -> previous == next - 1;
          case REPLICATE -> previous > match;
          case SNAPSHOT -> false;
        };
    if (current) {
      if (mode == Sending.REPLICATE) {
        window.rejected();
      }
      probe(Math.min(previous, mayAgree + 1));
    }
    return current;
  }

  /** Returns to probing, because messages in flight may be lost. */
  void unreachable() {
    if (mode == Sending.REPLICATE) {
      probe(match + 1);
    }
  }

  /** Treats the append that was just sent as a probe, so that no other follows before a reply. */
  void awaitReply() {
    probe(next);
    probeSent = true;
  }

  /** Allows another probe after a heartbeat reply, in case the last one was lost. */
  void resume() {
    probeSent = false;
  }

  void startSnapshot(Snapshot sending) {
    mode = Sending.SNAPSHOT;
    snapshot = Optional.of(sending);
    checksum = sending.checksum();
    offset = 0;
    window.clear();
  }

  /** Returns the snapshot being sent. */
  Snapshot snapshot() {
    return snapshot.orElseThrow();
  }

  /** Returns the checksum of the snapshot being sent. */
  int checksum() {
    return checksum;
  }

  /** Returns whether the snapshot that ends at this position is being sent. */
  boolean receives(LogPosition last) {
    return mode == Sending.SNAPSHOT && snapshot().last().equals(last);
  }

  /** Returns the offset of the chunk in flight. */
  long offset() {
    return offset;
  }

  void moveTo(long nextOffset) {
    offset = nextOffset;
  }

  void chunkSent(long round) {
    chunkRound = round;
  }

  /**
   * Returns whether the chunk in flight counts as lost: the follower has acknowledged the second
   * heartbeat round after it. One round is not enough, because the reply to a chunk may wait for a
   * write.
   */
  boolean chunkLost(long acknowledgedRound) {
    return acknowledgedRound > chunkRound + 1;
  }

  /** Resumes replication once the follower has the snapshot or no longer needs it. */
  void endSnapshot() {
    snapshot = Optional.empty();
    replicate();
  }

  private void probe(long from) {
    mode = Sending.PROBE;
    next = rules.resumeAt(from, match);
    probeSent = false;
    window.clear();
  }

  private void replicate() {
    mode = Sending.REPLICATE;
    next = match + 1;
    probeSent = false;
    window.clear();
  }
}
