package dev.swarmsim.raft;

import static dev.swarmsim.raft.Harness.at;
import static dev.swarmsim.raft.Harness.disk;
import static dev.swarmsim.raft.Harness.member;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.raft.Effect.Role;
import dev.swarmsim.raft.Message.AppendRequest;
import dev.swarmsim.raft.Message.Heartbeat;
import dev.swarmsim.raft.Message.HeartbeatReply;
import dev.swarmsim.raft.Message.PreVoteRequest;
import dev.swarmsim.raft.Message.VoteReply;
import dev.swarmsim.raft.Message.VoteRequest;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A leader without quorum contact steps down, and a follower with a leader grants no votes. */
class CheckQuorumTest {
  private static final RaftConfig CHECK_QUORUM = Harness.config(false, true);

  @Test
  void leaderInContactWithAQuorumStays() {
    var leader = SingleMember.settledLeader(CHECK_QUORUM, disk(3, 3, 1));

    for (int tick = 1; tick <= 50; tick++) {
      leader.group().pass(1);
      leader.receive(2, leader.alive(tick));
    }

    assertEquals(Role.LEADER, leader.node().role());
  }

  @Test
  void anyMessageFromAFollowerCountsAsContact() {
    var leader = SingleMember.settledLeader(CHECK_QUORUM, disk(3, 3, 1));

    for (int i = 0; i < 5; i++) {
      leader.group().pass(9);
      leader.receive(2, new Message.AppendRejected(4, 1, at(0, 0)));
    }

    assertEquals(Role.LEADER, leader.node().role());
  }

  @Test
  void learnersNonMembersAndAMinorityAreNoQuorum() {
    var configuration =
        new Configuration(
            List.of(member(1), member(2), member(3), member(4), member(5)),
            List.of(),
            List.of(member(6), member(7)));
    var leader = SingleMember.settledLeader(CHECK_QUORUM, DurableState.founding(configuration));

    for (int tick = 1; tick <= 25; tick++) {
      leader.group().pass(1);
      for (int id : new int[] {2, 6, 7, 8, 9}) {
        leader.receive(id, new HeartbeatReply(2, tick, leader.group().nowNanos()));
      }
    }

    assertEquals(Role.FOLLOWER, leader.node().role());
    assertEquals(2, leader.node().term());
    assertEquals(Optional.empty(), leader.node().leader());
  }

  @Test
  void jointMembershipNeedsContactWithBothQuorums() {
    var joint =
        new Configuration(
            List.of(member(1), member(2), member(3)),
            List.of(member(1), member(4), member(5)),
            List.of());
    for (int received : new int[] {2, 4}) {
      var leader = SingleMember.leader(CHECK_QUORUM, DurableState.founding(joint));

      for (int tick = 1; tick <= 25; tick++) {
        leader.group().pass(1);
        leader.receive(received, new HeartbeatReply(2, tick, leader.group().nowNanos()));
      }

      assertEquals(Role.FOLLOWER, leader.node().role());
    }
  }

  @Test
  void memberGrantsAnyVoteRightAfterItsStart() {
    var member = SingleMember.follower(CHECK_QUORUM, disk(3, 3, 1));

    member.receive(2, new VoteRequest(4, at(1, 1), false));

    assertEquals(List.of(new VoteReply(4, true)), member.takeSentTo(2));
  }

  @Test
  void followerIgnoresCandidatesForAnElectionTimeoutAfterAHeartbeat() {
    var member = SingleMember.follower(CHECK_QUORUM, disk(3, 3, 1));
    member.receive(2, new Heartbeat(3, 0, 1));
    member.takeSent();

    member.receive(3, new VoteRequest(4, at(9, 3), false));
    member.receive(3, new PreVoteRequest(4, at(9, 3)));
    assertEquals(List.of(), member.takeSent());
    assertEquals(3, member.node().term());
    // The wait may be as short; without a wake the member does not know that it is over.
    for (int i = 0; i < 10; i++) {
      member
          .node()
          .step(member.group().nowNanos() + (i + 1) * Harness.TICK, new Input.Persisted(0));
    }
    var effects =
        member
            .node()
            .step(
                member.group().nowNanos() + 10 * Harness.TICK,
                new Input.Received(new MemberId(3), new VoteRequest(4, at(9, 3), false)));

    assertEquals(4, member.node().term());
    assertEquals(Optional.of(new MemberId(3)), member.node().votedFor());
    assertEquals(1, effects.stream().filter(effect -> effect instanceof Effect.Send).count());
  }

  @Test
  void leaderIgnoresCandidatesOfALaterTerm() {
    var leader = SingleMember.settledLeader(CHECK_QUORUM, disk(3, 3, 1));

    var effects = leader.receive(2, new VoteRequest(9, at(9, 8), false));

    assertEquals(List.of(), effects);
    assertEquals(Role.LEADER, leader.node().role());
  }

  @Test
  void staleCandidateGetsTheCurrentTermDespiteAnActiveLeader() {
    var member = SingleMember.follower(CHECK_QUORUM, disk(3, 3, 1));
    member.receive(2, new Heartbeat(3, 0, 1));
    member.takeSent();

    member.receive(3, new VoteRequest(2, at(9, 2), false));

    assertEquals(List.of(new VoteReply(3, false)), member.takeSentTo(3));
  }

  @Test
  void formerVoterStillFollowsTheLeader() {
    var without = Configuration.of(List.of(member(2), member(3)));
    var removed = SingleMember.follower(CHECK_QUORUM, DurableState.founding(without));

    removed.receive(2, new AppendRequest(2, at(1, 1), List.of(), 1));

    assertEquals(Role.FOLLOWER, removed.node().role());
    assertEquals(Optional.of(new MemberId(2)), removed.node().leader());
    removed.group().pass(30);
    assertEquals(Optional.empty(), removed.node().leader(), "no member replies any more");
    assertEquals(2, removed.node().term());
  }

  @Test
  void replyWithALaterTermDeposesTheLeader() {
    var leader = SingleMember.settledLeader(CHECK_QUORUM, disk(3, 3, 1));
    var candidate = SingleMember.candidate(CHECK_QUORUM, disk(3, 8, 1));
    candidate.takeSent();

    candidate.receive(2, new Heartbeat(4, 0, 1));
    var reply = candidate.takeSentTo(2).getFirst();
    leader.receive(3, reply);

    assertEquals(new HeartbeatReply(9, 0, candidate.group().nowNanos()), reply);
    assertEquals(Role.FOLLOWER, leader.node().role());
    assertEquals(9, leader.node().term());
  }
}
