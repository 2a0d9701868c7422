package dev.swarmsim.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Linearizable reads on the leader, both local and forwarded by followers (dissertation §6.4).
 *
 * <p>The read index is the commit index at the start of a heartbeat round that a quorum
 * acknowledges. Reads that arrive during a round share the next one. With a lease no round is
 * needed. In both cases the leader must first commit an entry in its own term; until then its
 * commit index may be behind that of earlier leaders.
 */
final class LeaderReads {
  /** A pending read; {@code requester} is empty for a local one. */
  private record PendingRead(Optional<MemberId> requester, long number) {}

  private record Round(long number, long index, List<PendingRead> reads) {}

  private final MemberState state;
  private final LeaderHeartbeats heartbeats;
  private final long firstOwnIndex;
  private List<PendingRead> waiting = new ArrayList<>();
  private Optional<Round> inFlight = Optional.empty();

  LeaderReads(MemberState state, LeaderHeartbeats heartbeats, long firstOwnIndex) {
    this.state = state;
    this.heartbeats = heartbeats;
    this.firstOwnIndex = firstOwnIndex;
  }

  void add(long request) {
    submit(new PendingRead(Optional.empty(), request));
  }

  /** Adds a follower's read request, which supersedes its earlier ones. */
  void add(MemberId requester, long number) {
    var asked = Optional.of(requester);
    waiting.removeIf(read -> read.requester().equals(asked));
    submit(new PendingRead(asked, number));
  }

  private void submit(PendingRead read) {
    if (mayServe() && heartbeats.holdsLease()) {
      complete(read, state.log.commitIndex());
      return;
    }
    waiting.add(read);
    advance();
  }

  /** Completes confirmed reads and starts the next round, after a commit or a heartbeat reply. */
  void advance() {
    while (true) {
      if (inFlight.isPresent()) {
        if (!state.rules.readConfirmed(heartbeats.confirmedRound(), inFlight.get().number())) {
          return;
        }
        Round confirmed = inFlight.get();
        inFlight = Optional.empty();
        confirmed.reads().forEach(read -> complete(read, confirmed.index()));
      }
      if (waiting.isEmpty() || !mayServe()) {
        return;
      }
      List<PendingRead> reads = waiting;
      waiting = new ArrayList<>();
      inFlight = Optional.of(new Round(heartbeats.startRound(), state.log.commitIndex(), reads));
    }
  }

  /** Rejects pending reads when leadership is lost. */
  void rejectAll() {
    inFlight.ifPresent(round -> round.reads().forEach(this::reject));
    waiting.forEach(this::reject);
  }

  private boolean mayServe() {
    return state.rules.mayServeReads(state.log.commitIndex(), firstOwnIndex);
  }

  private void complete(PendingRead read, long index) {
    if (read.requester().isPresent()) {
      state.outbox.send(
          read.requester().get(), new Message.ReadReply(state.term(), read.number(), index));
    } else {
      state.reads.confirmed(read.number(), index);
    }
  }

  /** Rejects a local read. Followers detect the change of leader themselves. */
  private void reject(PendingRead read) {
    if (read.requester().isEmpty()) {
      state.outbox.add(new Effect.Refused(read.number(), Effect.Refusal.NOT_LEADER));
    }
  }
}
