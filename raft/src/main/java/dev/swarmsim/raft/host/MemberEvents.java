package dev.swarmsim.raft.host;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.FollowerStatus;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import io.netty.util.concurrent.Ticker;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Reports what happens in a member to its logger and its metrics. Nothing is logged for a command,
 * and warnings that can repeat are limited. Confined to the event loop.
 */
final class MemberEvents {
  private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final int MAX_LINE_CHARS = 1000;
  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

  /** Commands that were appended together. */
  private record Proposals(long lastIndex, int count, long arrivedNanos) {}

  /** Warnings that are logged at most once in {@link #REPEAT_NANOS}. */
  private enum Warning {
    REJECTED,
    SLOW_DISK,
    LEFT_BEHIND,
    CORRUPT_SNAPSHOT,
    DAMAGED_SNAPSHOT,
    LOG_FULL,
    AWAITS_ADMISSION,
    LOST_PEER,
    FOREIGN_PEER,
    OUTDATED_PEER,
    UPGRADE_WAITS
  }

  private final RaftServerOptions options;
  private final RaftMetrics metrics;
  private final Ticker clock;
  private final ArrayDeque<Proposals> unapplied = new ArrayDeque<>();
  private final Map<Warning, Long> warnedNanos = new EnumMap<>(Warning.class);
  private final Set<String> unreachable = new HashSet<>();

  MemberEvents(RaftServerOptions options, Ticker clock) {
    this.options = options;
    this.metrics = options.metrics();
    this.clock = clock;
  }

  /** Returns the member's monotonic time. */
  long nowNanos() {
    return clock.nanoTime();
  }

  void started(RaftNode raft) {
    log(
        Level.INFO,
        "starts on %s in term %d, with entries up to %d"
            .formatted(options.address(), raft.term(), raft.log().lastIndex()));
  }

  void roleChanged(Effect.RoleChanged changed, boolean wasLeading) {
    if (wasLeading) {
      unapplied.clear();
      metrics.followerLagMeasured(List.of());
    }
    metrics.roleChanged(changed.role(), changed.term(), changed.leader());
    String role =
        switch (changed.role()) {
          case LEADER -> "is the leader";
          case FOLLOWER ->
              changed.leader().map(id -> "follows member " + id).orElse("has no leader");
          case PRE_CANDIDATE -> "has no leader and asks for pre-votes";
          case CANDIDATE -> "is a candidate";
        };
    log(Level.INFO, role + " in term " + changed.term());
  }

  void membershipChanged(Configuration now) {
    String outgoing = now.joint() ? ", outgoing voters " + ids(now.outgoing()) : "";
    log(
        Level.INFO,
        "has voters %s%s and learners %s"
            .formatted(ids(now.voters()), outgoing, ids(now.learners())));
  }

  // ---- Commands

  void proposed(int count) {
    metrics.proposed(count);
  }

  void accepted(Effect.Accepted accepted, long arrivedNanos) {
    long lastIndex = accepted.position().index() + accepted.count() - 1;
    unapplied.add(new Proposals(lastIndex, accepted.count(), arrivedNanos));
  }

  void applied(int count, long lastIndex) {
    metrics.applied(count, lastIndex);
    while (!unapplied.isEmpty() && unapplied.getFirst().lastIndex() <= lastIndex) {
      Proposals done = unapplied.removeFirst();
      metrics.batchCommitted(done.count(), nowNanos() - done.arrivedNanos());
    }
  }

  void written(int writes, long nanos) {
    metrics.written(writes, nanos);
    writeTakes(nanos);
  }

  /** Warns of a write, finished or not, that takes more than half an election timeout. */
  void writeTakes(long nanos) {
    if (nanos > options.electionTimeoutNanos() / 2) {
      warn(
          Warning.SLOW_DISK,
          "has a slow disk: a write to its log has taken %d ms, and commits that need this member wait as long"
              .formatted(millis(nanos)));
    }
  }

  // ---- Peers

  void followers(RaftNode raft) {
    long nowNanos = nowNanos();
    metrics.followerLagMeasured(
        raft.followers().stream()
            .map(one ->
                new FollowerLag(
                    one.id(),
                    raft.log().lastIndex() - one.match(),
                    nowNanos - one.heardNanos(),
                    one.sending() == FollowerStatus.Sending.SNAPSHOT))
            .toList());
  }

  void rejected(String remote, String reason) {
    metrics.connectionRejected(remote, reason);
    warn(Warning.REJECTED, "rejected a connection from %s: %s".formatted(remote, reason));
  }

  void unreachable(String address, String reason) {
    unreachable.add(address);
    metrics.peerUnreachable(address, reason);
    log(Level.WARNING, "cannot reach %s: %s".formatted(address, reason));
  }

  void reachable(String address) {
    if (unreachable.remove(address)) {
      log(Level.INFO, "reaches %s again".formatted(address));
    }
  }

  // ---- Snapshots

  void snapshotWritten(long index, long bytes, long startNanos) {
    long nanos = nowNanos() - startNanos;
    metrics.snapshot(index, Math.clamp(bytes, 0, Integer.MAX_VALUE));
    metrics.snapshotWritten(index, bytes, nanos);
    // Under load, a small state has several snapshots a second.
    log(
        nanos < REPEAT_NANOS / 10 ? Level.DEBUG : Level.INFO,
        "wrote the snapshot of index %d, %d bytes in %d ms".formatted(index, bytes, millis(nanos)));
  }

  void snapshotRestored(long index, long bytes, long startNanos) {
    metrics.snapshot(index, Math.clamp(bytes, 0, Integer.MAX_VALUE));
    log(
        Level.INFO,
        "restored the snapshot of index %d, %d bytes in %d ms"
            .formatted(index, bytes, millis(nowNanos() - startNanos)));
  }

  /** Reports the applied index after a restore. */
  void restoredThrough(long index) {
    metrics.restored(index);
  }

  void sending(MemberId to, long index) {
    log(Level.INFO, "sends the snapshot of index %d to member %s".formatted(index, to));
  }

  void receiving(MemberId from, long index, long foundBytes) {
    String resumed = foundBytes == 0 ? "" : ", and resumes at byte " + foundBytes;
    log(
        Level.INFO,
        "receives the snapshot of index %d from member %s%s".formatted(index, from, resumed));
  }

  void corruptSnapshot(MemberId from, long index) {
    warn(
        Warning.CORRUPT_SNAPSHOT,
        "found a wrong checksum in the snapshot of index %d and receives it again; if this repeats, the file of member %s is damaged"
            .formatted(index, from));
  }

  void damagedSnapshot(Throwable cause) {
    warn(
        Warning.DAMAGED_SNAPSHOT,
        "has a damaged snapshot and writes a new one; check its disk: " + cause.getMessage());
  }

  void logFull() {
    warn(
        Warning.LOG_FULL,
        "takes no commands until a snapshot is complete, because its log has reached maxLogBytes (%d); if this repeats, raise that or snapshotBytesPerSecond, or reduce the load"
            .formatted(options.maxLogBytes()));
  }

  void awaitsAdmission(List<MemberId> awaited) {
    warn(
        Warning.AWAITS_ADMISSION,
        "has an empty directory, and takes no part until the others confirm that it is new; it waits for members %s"
            .formatted(awaited));
  }

  void lostPeer(MemberId peer) {
    warn(
        Warning.LOST_PEER,
        "rejects member %s, which has started with another directory than before".formatted(peer));
  }

  void foreignPeer(MemberId peer) {
    warn(
        Warning.FOREIGN_PEER,
        "ignores member %s, whose log belongs to another group of the same name; check that both have their own directories, with the file raft/roster"
            .formatted(peer));
  }

  void outdatedPeer(MemberId peer) {
    warn(
        Warning.OUTDATED_PEER,
        "ignores member %s, whose release cannot apply the group's log; upgrade it with an empty directory and a new id"
            .formatted(peer));
  }

  void upgradeWaits(String cause) {
    warn(
        Warning.UPGRADE_WAITS,
        "ends no sessions, and rejects commands once their results reach maxResultBytes (%d), while %s"
            .formatted(options.maxResultBytes(), cause));
  }

  void leftBehind(MemberId follower) {
    warn(
        Warning.LEFT_BEHIND,
        "compacts entries that member %s still needs, because its log exceeds catchUpBytes (%d); if this repeats, raise that and maxLogBytes, or reduce the load"
            .formatted(follower, options.effectiveCatchUpBytes()));
  }

  // ---- The end

  void closed() {
    metrics.memberStopped();
    log(Level.INFO, "is closed");
  }

  void failed(Throwable cause) {
    // The message of a lost log says all, and a stack trace would hide it.
    Throwable traced = cause instanceof LostLogException ? null : cause;
    options.logger().log(Level.ERROR, named("has stopped: " + cause.getMessage()), traced);
    metrics.failed(cause);
    metrics.memberStopped();
  }

  private void warn(Warning kind, String text) {
    Long last = warnedNanos.get(kind);
    if (last == null || nowNanos() - last >= REPEAT_NANOS) {
      warnedNanos.put(kind, nowNanos());
      log(Level.WARNING, text);
    }
  }

  private void log(Level level, String text) {
    options.logger().log(level, named(text));
  }

  /** A text can quote any stranger that has connected, who must not forge or flood the log. */
  private String named(String text) {
    String cut = text.length() > MAX_LINE_CHARS ? text.substring(0, MAX_LINE_CHARS) + "..." : text;
    return "member %s of \"%s\" %s"
        .formatted(options.id(), options.cluster(), CONTROL.matcher(cut).replaceAll("?"));
  }

  private static List<MemberId> ids(List<Member> members) {
    return members.stream().map(Member::id).toList();
  }

  private static long millis(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(nanos);
  }
}
