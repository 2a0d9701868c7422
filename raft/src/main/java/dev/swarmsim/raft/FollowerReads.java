package dev.swarmsim.raft;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Linearizable reads on a follower, which requests a read index from the leader (dissertation
 * §6.4). One request is in flight at a time and covers all earlier reads. It is resent if no reply
 * arrives between two heartbeats.
 */
final class FollowerReads {
  private record Asked(long request, long number) {}

  private final MemberState state;
  private final Deque<Asked> waiting = new ArrayDeque<>();
  private boolean underWay;

  /** Whether a heartbeat has arrived since the request in flight was sent. */
  private boolean overdue;

  FollowerReads(MemberState state) {
    this.state = state;
  }

  void ask(long request, MemberId leader) {
    waiting.addLast(new Asked(request, state.reads.nextNumber()));
    if (!underWay) {
      askLeader(leader);
    }
  }

  /** Handles a heartbeat: resends the request if it is overdue. */
  void heartbeat(MemberId leader) {
    if (underWay && overdue) {
      askLeader(leader);
    } else {
      overdue = true;
    }
  }

  void answered(Message.ReadReply reply, MemberId leader) {
    if (waiting.isEmpty() || reply.number() > waiting.getLast().number()) {
      return; // Reply to a request from before a restart.
    }
    underWay = false;
    while (!waiting.isEmpty() && waiting.getFirst().number() <= reply.number()) {
      state.reads.confirmed(waiting.removeFirst().request(), reply.index());
    }
    if (!waiting.isEmpty()) {
      askLeader(leader);
    }
  }

  /** Rejects pending reads because the leader was lost or changed. Clients must retry. */
  void refuseAll() {
    underWay = false;
    while (!waiting.isEmpty()) {
      state.outbox.add(
          new Effect.Refused(waiting.removeFirst().request(), Effect.Refusal.NOT_LEADER));
    }
    state.reads.refuseBehind(state.log.commitIndex(), state.outbox);
  }

  private void askLeader(MemberId leader) {
    underWay = true;
    overdue = false;
    state.outbox.send(leader, new Message.ReadRequest(state.term(), waiting.getLast().number()));
  }
}
