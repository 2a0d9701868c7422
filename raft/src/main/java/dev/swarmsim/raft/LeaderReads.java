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
  private record Asked(Optional<MemberId> asker, long number) {}

  private record Round(long number, long index, List<Asked> reads) {}

  private final MemberState state;
  private final Office office;
  private final long firstOwnIndex;
  private List<Asked> waiting = new ArrayList<>();
  private Optional<Round> underWay = Optional.empty();

  LeaderReads(MemberState state, Office office, long firstOwnIndex) {
    this.state = state;
    this.office = office;
    this.firstOwnIndex = firstOwnIndex;
  }

  void ask(long request) {
    take(new Asked(Optional.empty(), request));
  }

  /** Adds a follower's read request, which supersedes its earlier ones. */
  void ask(MemberId asker, long number) {
    var asked = Optional.of(asker);
    waiting.removeIf(read -> read.asker().equals(asked));
    take(new Asked(asked, number));
  }

  private void take(Asked read) {
    if (mayAnswer() && office.holdsLease()) {
      answer(read, state.log.commitIndex());
      return;
    }
    waiting.add(read);
    advance();
  }

  /** Completes confirmed reads and starts the next round, after a commit or a heartbeat reply. */
  void advance() {
    while (true) {
      if (underWay.isPresent()) {
        if (!state.rules.readConfirmed(office.confirmedRound(), underWay.get().number())) {
          return;
        }
        Round confirmed = underWay.get();
        underWay = Optional.empty();
        confirmed.reads().forEach(read -> answer(read, confirmed.index()));
      }
      if (waiting.isEmpty() || !mayAnswer()) {
        return;
      }
      List<Asked> reads = waiting;
      waiting = new ArrayList<>();
      underWay = Optional.of(new Round(office.beat(), state.log.commitIndex(), reads));
    }
  }

  /** Rejects pending reads when leadership is lost. */
  void refuseAll() {
    underWay.ifPresent(round -> round.reads().forEach(this::refuse));
    waiting.forEach(this::refuse);
  }

  private boolean mayAnswer() {
    return state.rules.mayAnswerReads(state.log.commitIndex(), firstOwnIndex);
  }

  private void answer(Asked read, long index) {
    if (read.asker().isPresent()) {
      state.outbox.send(
          read.asker().get(), new Message.ReadReply(state.term(), read.number(), index));
    } else {
      state.reads.confirmed(read.number(), index);
    }
  }

  /** Rejects a local read. Followers detect the change of leader themselves. */
  private void refuse(Asked read) {
    if (read.asker().isEmpty()) {
      state.outbox.add(new Effect.Refused(read.number(), Effect.Refusal.NOT_LEADER));
    }
  }
}
