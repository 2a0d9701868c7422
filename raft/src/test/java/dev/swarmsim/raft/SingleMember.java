package dev.swarmsim.raft;

import dev.swarmsim.raft.Effect.Role;
import java.util.List;

/** Member 1 of a group whose other members the test plays. */
final class SingleMember {
  static final MemberId SELF = new MemberId(1);

  private final Harness group;
  private final Host host;
  private int seen;

  private SingleMember(RaftConfig config, DurableState durable) {
    group = new Harness(config);
    host = group.start(1, durable);
    host.step(new Input.Woken());
  }

  /** A member that has just started. */
  static SingleMember follower(RaftConfig config, DurableState durable) {
    return new SingleMember(config, durable);
  }

  /** Returns a candidate, or a pre-candidate if the group uses pre-vote. */
  static SingleMember candidate(RaftConfig config, DurableState durable) {
    SingleMember single = new SingleMember(config, durable);
    single.group.campaign(1);
    return single;
  }

  /** Returns a leader whose first entry only it has written. */
  static SingleMember leader(RaftConfig config, DurableState durable) {
    SingleMember single = candidate(config, durable);
    for (Member member : single.node().configuration().members()) {
      if (single.node().role() == Role.PRE_CANDIDATE && !member.id().equals(SELF)) {
        single.receive(member.id(), new Message.PreVoteReply(single.node().term() + 1, true));
      }
    }
    for (Member member : single.node().configuration().members()) {
      if (single.node().role() == Role.CANDIDATE && !member.id().equals(SELF)) {
        single.receive(member.id(), new Message.VoteReply(single.node().term(), true));
      }
    }
    if (single.node().role() != Role.LEADER) {
      throw new IllegalStateException("not elected: " + single.node().role());
    }
    return single;
  }

  /** Returns a leader whose first entry all members have. */
  static SingleMember settledLeader(RaftConfig config, DurableState durable) {
    SingleMember single = leader(config, durable);
    for (FollowerStatus follower : single.node().followers()) {
      single.receive(follower.id(), single.accepted(single.node().log().lastIndex()));
    }
    single.takeSent();
    return single;
  }

  /** A member in that role, in term 4 unless it follows; then in term 3. */
  static SingleMember in(Role role, DurableState durable) {
    return switch (role) {
      case FOLLOWER -> follower(Harness.PLAIN, durable);
      case PRE_CANDIDATE -> candidate(Harness.config(true, false), durable);
      case CANDIDATE -> candidate(Harness.PLAIN, durable);
      case LEADER -> leader(Harness.PLAIN, durable);
    };
  }

  RaftNode node() {
    return host.node();
  }

  Host host() {
    return host;
  }

  Harness group() {
    return group;
  }

  List<Effect> receive(int from, Message message) {
    return receive(new MemberId(from), message);
  }

  List<Effect> receive(MemberId from, Message message) {
    return host.step(new Input.Received(from, message));
  }

  List<Effect> propose(long request, String command) {
    return host.step(new Input.Propose(request, Harness.bytes(command)));
  }

  List<Effect> change(MembershipChange change) {
    return host.step(new Input.Change(9, change));
  }

  /** An acceptance of its present term. */
  Message.AppendAccepted accepted(long match) {
    return new Message.AppendAccepted(node().term(), match);
  }

  /**
   * A reply to its second latest round of heartbeats, from a member whose clock has the same speed.
   */
  Message.HeartbeatReply alive(long round) {
    return new Message.HeartbeatReply(node().term(), round, group.nowNanos());
  }

  /** Returns the leader's progress for that member. */
  FollowerStatus status(int id) {
    return node().followers().stream()
        .filter(follower -> follower.id().value() == id)
        .findFirst()
        .orElseThrow();
  }

  /** Returns the messages sent since the last call. */
  List<Harness.Envelope> takeSent() {
    List<Harness.Envelope> taken = List.copyOf(group.sent().subList(seen, group.sent().size()));
    seen = group.sent().size();
    return taken;
  }

  /** Returns the messages sent to that member since the last call, and discards the others. */
  List<Message> takeSentTo(int id) {
    return takeSent().stream()
        .filter(envelope -> envelope.to().value() == id)
        .map(Harness.Envelope::message)
        .toList();
  }

  /** Returns the appends sent to that member since the last call. */
  List<Message.AppendRequest> takeAppendsTo(int id) {
    return takeSentTo(id).stream()
        .filter(Message.AppendRequest.class::isInstance)
        .map(Message.AppendRequest.class::cast)
        .toList();
  }
}
