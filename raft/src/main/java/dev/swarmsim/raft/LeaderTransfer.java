package dev.swarmsim.raft;

import dev.swarmsim.raft.Effect.TransferOutcome;
import java.util.Optional;

/** Leadership transfer (dissertation §3.10). */
final class LeaderTransfer {
  private record UnderWay(long request, MemberId to, long endNanos) {}

  private final MemberState state;
  private final Replicator replicator;
  private final Office office;
  private final long ownTerm;
  private Optional<UnderWay> underWay = Optional.empty();

  LeaderTransfer(MemberState state, Replicator replicator, Office office) {
    this.state = state;
    this.replicator = replicator;
    this.office = office;
    this.ownTerm = state.term();
  }

  /**
   * Returns whether a transfer is in progress; proposals are blocked so the target can catch up.
   */
  boolean underWay() {
    return underWay.isPresent();
  }

  long deadlineNanos() {
    return underWay.map(UnderWay::endNanos).orElse(Long.MAX_VALUE);
  }

  void onDeadline() {
    if (state.nowNanos >= deadlineNanos()) {
      end(TransferOutcome.TIMED_OUT);
    }
  }

  /**
   * Starts a transfer, switches to another target, or cancels if the target is the leader itself.
   */
  void begin(Input.TransferLeadership request) {
    MemberId to = request.to();
    if (to.equals(state.id)) {
      end(TransferOutcome.CALLED_OFF);
      state.outbox.add(new Effect.TransferEnded(request.request(), TransferOutcome.CALLED_OFF));
      return;
    }
    Optional<Progress> heir = replicator.follower(to);
    if (heir.isEmpty() || !state.configuration().votes(to)) {
      state.outbox.add(new Effect.Refused(request.request(), Effect.Refusal.INVALID_CHANGE));
      return;
    }
    if (underWay.isPresent() && underWay.get().to().equals(to)) {
      state.outbox.add(new Effect.Refused(request.request(), Effect.Refusal.TRANSFERRING));
      return;
    }
    end(TransferOutcome.CALLED_OFF);
    long endNanos = state.grid.electionInterval(state.nowNanos);
    underWay = Optional.of(new UnderWay(request.request(), to, endNanos));
    if (!handOver(heir.get())) {
      replicator.sendProbe(heir.get());
    }
  }

  /**
   * Sends {@code TimeoutNow} once the target has the whole log. Also ends the lease: the target's
   * vote request overrides it, and can arrive long after the transfer was abandoned.
   *
   * @return whether the message was sent
   */
  boolean handOver(Progress follower) {
    boolean ready =
        underWay.isPresent()
            && underWay.get().to().equals(follower.id())
            && state.rules.mayHandOver(follower.match(), state.log.lastIndex());
    if (ready) {
      office.endLease();
      state.outbox.send(follower.id(), new Message.TimeoutNow(state.term()));
    }
    return ready;
  }

  /** Cancels the transfer if the target is no longer a voter. */
  void membershipChanged() {
    if (underWay.isPresent() && !state.configuration().votes(underWay.get().to())) {
      end(TransferOutcome.CALLED_OFF);
    }
  }

  /** Ends the transfer when leadership is lost. */
  void left() {
    end(state.term() > ownTerm ? TransferOutcome.LEFT_OFFICE : TransferOutcome.STEPPED_DOWN);
  }

  private void end(TransferOutcome outcome) {
    underWay.ifPresent(
        ended -> state.outbox.add(new Effect.TransferEnded(ended.request(), outcome)));
    underWay = Optional.empty();
  }
}
