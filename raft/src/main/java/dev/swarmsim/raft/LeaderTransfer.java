package dev.swarmsim.raft;

import dev.swarmsim.raft.Effect.TransferOutcome;
import java.util.Optional;

/** Leadership transfer (dissertation §3.10). */
final class LeaderTransfer {
  private record ActiveTransfer(long request, MemberId to, long endNanos) {}

  private final MemberState state;
  private final Replicator replicator;
  private final LeaderHeartbeats heartbeats;
  private final long ownTerm;
  private Optional<ActiveTransfer> inProgress = Optional.empty();

  LeaderTransfer(MemberState state, Replicator replicator, LeaderHeartbeats heartbeats) {
    this.state = state;
    this.replicator = replicator;
    this.heartbeats = heartbeats;
    this.ownTerm = state.term();
  }

  /**
   * Returns whether a transfer is in progress; proposals are blocked so the target can catch up.
   */
  boolean inProgress() {
    return inProgress.isPresent();
  }

  long deadlineNanos() {
    return inProgress.isPresent() ? inProgress.get().endNanos() : Long.MAX_VALUE;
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
    Optional<Progress> target = replicator.follower(to);
    if (target.isEmpty() || !state.configuration().votes(to)) {
      state.outbox.add(new Effect.Refused(request.request(), Effect.Refusal.INVALID_CHANGE));
      return;
    }
    if (inProgress.isPresent() && inProgress.get().to().equals(to)) {
      state.outbox.add(new Effect.Refused(request.request(), Effect.Refusal.TRANSFERRING));
      return;
    }
    end(TransferOutcome.CALLED_OFF);
    long endNanos = state.grid.electionInterval(state.nowNanos);
    inProgress = Optional.of(new ActiveTransfer(request.request(), to, endNanos));
    if (!handOver(target.get())) {
      replicator.sendProbe(target.get());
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
        inProgress.isPresent()
            && inProgress.get().to().equals(follower.id())
            && state.rules.mayHandOver(follower.match(), state.log.lastIndex());
    if (ready) {
      heartbeats.endLease(deadlineNanos());
      state.outbox.send(follower.id(), new Message.TimeoutNow(state.term()));
    }
    return ready;
  }

  /** Cancels the transfer if the target is no longer a voter. */
  void membershipChanged() {
    if (inProgress.isPresent() && !state.configuration().votes(inProgress.get().to())) {
      end(TransferOutcome.CALLED_OFF);
    }
  }

  /** Ends the transfer when leadership is lost. */
  void left() {
    end(state.term() > ownTerm ? TransferOutcome.LEFT_OFFICE : TransferOutcome.STEPPED_DOWN);
  }

  private void end(TransferOutcome outcome) {
    inProgress.ifPresent(
        ended -> state.outbox.add(new Effect.TransferEnded(ended.request(), outcome)));
    inProgress = Optional.empty();
  }
}
