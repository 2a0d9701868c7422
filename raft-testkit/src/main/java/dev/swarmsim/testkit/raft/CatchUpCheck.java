package dev.swarmsim.testkit.raft;

import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.FollowerStatus;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Checks that a leader sends a follower at most one snapshot, unless it had a reason to delete the
 * log after that one: the follower was silent, or the log had reached {@code catchUpBytes}.
 */
final class CatchUpCheck {
  /** The sizes of a group's committed entries, as {@code catchUpBytes} counts them. */
  static final class EntrySizes {
    private final NavigableMap<Long, Long> byIndex = new TreeMap<>();

    void add(List<Entry> entries) {
      entries.forEach(entry -> byIndex.put(entry.index(), RaftNode.heapBytes(entry)));
    }

    long between(long after, long through) {
      return byIndex.subMap(after, false, through, true).values().stream()
          .mapToLong(Long::longValue)
          .sum();
    }
  }

  private final String leader;
  private final long catchUpBytes;
  private final long timeoutNanos;
  private final EntrySizes sizes;
  private final Consumer<GroupFinding> findings;

  /** The index of the snapshot that must be each follower's last. Never iterated. */
  private final Map<MemberId, Long> sent = new HashMap<>();

  private long snapshotIndex;

  CatchUpCheck(
      String leader, GroupSettings settings, EntrySizes sizes, Consumer<GroupFinding> findings) {
    this.leader = leader;
    this.catchUpBytes =
        Math.min(settings.catchUpBytes(), settings.maxLogBytes() - settings.maxLogBytes() / 4);
    this.timeoutNanos = settings.raft().electionTicks() * settings.raft().tickNanos();
    this.sizes = sizes;
    this.findings = findings;
  }

  /** Checks a step of the member, in any role. */
  void stepped(RaftNode raft) {
    long before = snapshotIndex;
    snapshotIndex = raft.log().snapshotPosition().index();
    List<FollowerStatus> followers = raft.followers();
    if (!sent.isEmpty()) {
      sent.keySet().retainAll(followers.stream().map(FollowerStatus::id).toList());
    }
    for (FollowerStatus follower : followers) {
      if (snapshotIndex > before
          && (raft.clockNanos() - follower.heardNanos() > timeoutNanos
              || sizes.between(before, raft.appliedIndex()) >= catchUpBytes)) {
        sent.remove(follower.id());
      }
      if (follower.sending() == FollowerStatus.Sending.SNAPSHOT) {
        sends(follower.id());
      }
    }
  }

  private void sends(MemberId follower) {
    long first = sent.computeIfAbsent(follower, _ -> snapshotIndex);
    if (first != snapshotIndex) {
      findings.accept(
          new GroupFinding(
              GroupFinding.CATCHES_UP,
              "%s must send member %s the snapshot of index %d after that of index %d, although that member responded and the log stayed below catchUpBytes"
                  .formatted(leader, follower, snapshotIndex, first)));
    }
  }
}
