package dev.swarmsim.raft;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Replicates the leader's log to its followers and tracks their progress (§5.3, §7). */
final class Replicator {
  private final MemberState state;
  private final List<Progress> followers = new ArrayList<>();

  /** The latest round of heartbeats. */
  private long round;

  Replicator(MemberState state) {
    this.state = state;
    followConfiguration(false);
  }

  /** Returns all followers, including learners, sorted by id. */
  List<Progress> followers() {
    return followers;
  }

  Optional<Progress> follower(MemberId id) {
    return Optional.ofNullable(find(id));
  }

  /**
   * Adds and removes followers after a membership change. Unlike a new leader's initial followers,
   * added ones count as active, so they pass the next quorum check.
   */
  void followConfiguration() {
    followConfiguration(true);
  }

  private void followConfiguration(boolean active) {
    List<Member> members = state.configuration().members();
    followers.removeIf(
        follower -> members.stream().noneMatch(member -> member.id().equals(follower.id())));
    for (Member member : members) {
      if (!member.id().equals(state.id) && find(member.id()) == null) {
        followers.add(
            new Progress(
                member.id(),
                state.log.lastIndex() + 1,
                new InflightWindow(state.config.maxInflight(), state.config.maxInflightBytes()),
                active,
                state.rules,
                state.nowNanos));
      }
    }
    followers.sort(Comparator.comparing(Progress::id));
  }

  /** Sends pending entries to all followers. */
  void sendToAll() {
    for (Progress follower : followers) {
      send(follower);
    }
  }

  /** Sends entries, or just a new commit index, as far as flow control allows. */
  void send(Progress follower) {
    while (follower.maySend() && hasUnsent(follower) && !waitsForBatch(follower)) {
      if (!sendAppend(follower, state.config.maxMessageBytes())) {
        return;
      }
    }
  }

  /** Sends the commit index immediately, because a read on the follower waits for it. */
  void sendCommit(Progress follower) {
    if (follower.maySend() && follower.commitSent() < state.log.commitIndex()) {
      sendAppend(follower, state.config.maxMessageBytes());
    }
  }

  /** Sends an append even without new entries, to find the follower's match index. */
  void sendProbe(Progress follower) {
    if (follower.maySend()) {
      sendAppend(follower, state.config.maxMessageBytes());
    } else if (follower.mode() == FollowerStatus.Sending.REPLICATE) {
      sendEmpty(follower);
    }
  }

  /** Sends the current snapshot chunk. */
  void sendChunk(Progress follower) {
    Snapshot snapshot = follower.snapshot();
    ByteString data = snapshot.data();
    int from = (int) follower.offset();
    int to = (int) Math.min(data.size(), from + (long) state.config.snapshotChunkBytes());
    var chunk =
        new Message.SnapshotChunk(
            state.term(),
            snapshot.last(),
            snapshot.configuration(),
            from,
            data.substring(from, to),
            to == data.size(),
            follower.checksum());
    state.outbox.send(follower.id(), chunk);
    follower.chunkSent(round);
  }

  /** Resends messages that appear lost, after the follower acknowledged a heartbeat round. */
  void retransmit(Progress follower, long acknowledgedRound) {
    follower.resume();
    switch (follower.mode()) {
      case SNAPSHOT -> {
        if (follower.chunkLost(acknowledgedRound)) {
          sendChunk(follower);
        }
      }
      case PROBE -> sendProbe(follower);
      case REPLICATE -> {
        if (follower.match() < state.log.lastIndex()) {
          sendProbe(follower);
        }
      }
    }
  }

  void sendHeartbeats(long newRound) {
    round = newRound;
    for (Progress follower : followers) {
      // Cap at the match index: beyond it the follower may have another leader's entries.
      long commit = Math.min(follower.match(), state.log.commitIndex());
      state.outbox.send(follower.id(), new Message.Heartbeat(state.term(), commit, round));
    }
  }

  /** Returns the match index of each member. */
  long[] matches(List<Member> members) {
    long[] matches = new long[members.size()];
    for (int i = 0; i < matches.length; i++) {
      MemberId id = members.get(i).id();
      Progress follower = find(id);
      if (follower != null) {
        matches[i] = follower.match();
      } else if (id.equals(state.id)) {
        matches[i] = state.rules.ownMatch(state.log.durableIndex(), state.log.lastIndex());
      }
    }
    return matches;
  }

  /**
   * Returns whether batching delays the next append: it would carry only a commit index, which
   * heartbeats also deliver, or too few entries while another append is in flight.
   */
  private boolean waitsForBatch(Progress follower) {
    int enough = state.config.gatherBytes();
    if (enough == 0) {
      return false;
    }
    return follower.next() > state.log.lastIndex()
        || (follower.inFlight() > 0 && !state.log.hasBytes(follower.next(), enough));
  }

  private boolean hasUnsent(Progress follower) {
    return follower.next() <= state.log.lastIndex()
        || follower.commitSent() < state.log.commitIndex();
  }

  /**
   * Sends an append and returns true, or returns false if the follower needs a snapshot or evicted
   * entries instead.
   */
  private boolean sendAppend(Progress follower, int maxBytes) {
    RaftLog log = state.log;
    long previousIndex = follower.next() - 1;
    long previousTerm = log.termAt(previousIndex);
    if (previousTerm == RaftLog.UNKNOWN_TERM) {
      beginSnapshot(follower);
      return false;
    }
    if (follower.next() < log.firstCachedIndex()) {
      // The host adds the entries, and only the reply shows how many.
      sendEmpty(follower);
      follower.awaitReply();
      return false;
    }
    List<Entry> entries = log.batch(follower.next(), maxBytes);
    var previous = new LogPosition(previousIndex, previousTerm);
    var append = new Message.AppendRequest(state.term(), previous, entries, log.commitIndex());
    // A leader may send entries that it is still writing, because it does not count its own copy
    // yet (dissertation §10.2.1).
    state.outbox.send(follower.id(), append);
    long last = previousIndex + entries.size();
    follower.sent(last, log.commandBytes(previousIndex + 1, last), log.commitIndex());
    return true;
  }

  private void sendEmpty(Progress follower) {
    long previousIndex = follower.next() - 1;
    long previousTerm = state.log.termAt(previousIndex);
    if (previousTerm == RaftLog.UNKNOWN_TERM) {
      beginSnapshot(follower);
      return;
    }
    var previous = new LogPosition(previousIndex, previousTerm);
    state.outbox.send(
        follower.id(),
        new Message.AppendRequest(state.term(), previous, List.of(), state.log.commitIndex()));
  }

  private void beginSnapshot(Progress follower) {
    if (!follower.active()) {
      return; // Snapshots are large. Retry when the follower responds again.
    }
    follower.startSnapshot(state.log.snapshot().orElseThrow());
    sendChunk(follower);
  }

  private Progress find(MemberId id) {
    for (int i = 0; i < followers.size(); i++) {
      Progress follower = followers.get(i);
      if (follower.id().equals(id)) {
        return follower;
      }
    }
    return null;
  }
}
