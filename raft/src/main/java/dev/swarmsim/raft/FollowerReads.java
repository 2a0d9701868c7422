package dev.swarmsim.raft;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Linearizable reads on a follower, which requests a read index from the leader (dissertation
 * §6.4). One request is in flight at a time and covers all earlier reads. It is resent if no reply
 * arrives between two heartbeats.
 */
final class FollowerReads {
  private record PendingRead(long request, long number) {}

  private final MemberState state;
  private final Deque<PendingRead> waiting = new ArrayDeque<>();
  private boolean inFlight;

  /** Whether a heartbeat has arrived since the request in flight was sent. */
  private boolean overdue;

  FollowerReads(MemberState state) {
    this.state = state;
  }

  void add(long request, MemberId leader) {
    waiting.addLast(new PendingRead(request, state.reads.nextNumber()));
    if (!inFlight) {
      requestReadIndex(leader);
    }
  }

  /** Handles a heartbeat: resends the request if it is overdue. */
  void heartbeat(MemberId leader) {
    if (inFlight && overdue) {
      requestReadIndex(leader);
    } else {
      overdue = true;
    }
  }

  void onReply(Message.ReadReply reply, MemberId leader) {
    if (waiting.isEmpty() || reply.number() > waiting.getLast().number()) {
      return; // Reply to a request from before a restart.
    }
    inFlight = false;
    while (!waiting.isEmpty() && waiting.getFirst().number() <= reply.number()) {
      state.reads.confirmed(waiting.removeFirst().request(), reply.index());
    }
    if (!waiting.isEmpty()) {
      requestReadIndex(leader);
    }
  }

  /** Rejects pending reads because the leader was lost or changed. Clients must retry. */
  void rejectAll() {
    inFlight = false;
    while (!waiting.isEmpty()) {
      state.outbox.add(
          new Effect.Refused(waiting.removeFirst().request(), Effect.Refusal.NOT_LEADER));
    }
    state.reads.rejectAfter(state.log.commitIndex(), state.outbox);
  }

  private void requestReadIndex(MemberId leader) {
    inFlight = true;
    overdue = false;
    state.outbox.send(leader, new Message.ReadRequest(state.term(), waiting.getLast().number()));
  }
}
