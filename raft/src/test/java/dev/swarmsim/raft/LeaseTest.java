package dev.swarmsim.raft;

import static dev.swarmsim.raft.Harness.TICK;
import static dev.swarmsim.raft.Harness.at;
import static dev.swarmsim.raft.Harness.disk;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.Effect.ReadReady;
import dev.swarmsim.raft.Effect.Role;
import dev.swarmsim.raft.Message.Heartbeat;
import dev.swarmsim.raft.Message.HeartbeatReply;
import dev.swarmsim.raft.Message.VoteReply;
import dev.swarmsim.raft.Message.VoteRequest;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests lease reads, and the voters' promises that they rely on (dissertation §6.4.1). */
class LeaseTest {
  private static final RaftConfig LEASE =
      Harness.config(false, true).but().reads(RaftConfig.Reads.LEASE).build();

  /** Returns a leader whose latest heartbeats a quorum has acknowledged, and no later ones. */
  private static SingleMember leader(RaftConfig config) {
    var leader = SingleMember.settledLeader(config, disk(3, 3, 1));
    leader.group().pass(1);
    leader.receive(2, leader.alive(1));
    leader.takeSent();
    return leader;
  }

  private static boolean servesImmediately(SingleMember leader) {
    return leader.host().step(new Input.Read(1)).contains(new ReadReady(1, 2));
  }

  @Test
  void readUnderALeaseSendsNoMessage() {
    var leader = leader(LEASE);

    assertTrue(servesImmediately(leader));
    assertEquals(List.of(), leader.takeSent());
  }

  @ParameterizedTest
  @CsvSource({
    "100, 8, true",
    "100, 9, false",
    "0, 8, true",
    "0, 9, false",
    "500, 4, true",
    "500, 5, false"
  })
  void leaseIsShortenedByTheAllowedClockDrift(int driftPerMille, int ticksLater, boolean served) {
    var leader = leader(LEASE.but().clockDriftPerMille(driftPerMille).build());

    leader.group().pass(ticksLater);

    assertEquals(served, servesImmediately(leader));
  }

  @Test
  void leaseStartsWhenTheHeartbeatIsSent() {
    var leader = SingleMember.settledLeader(LEASE, disk(3, 3, 1));
    leader.group().pass(1);
    leader.group().pass(8);
    leader.receive(2, new HeartbeatReply(4, 1, leader.group().nowNanos()));
    assertTrue(servesImmediately(leader));

    leader.group().pass(1);

    assertEquals(false, servesImmediately(leader));
  }

  @Test
  void readAsksTheQuorumAfterATransferWasStarted() {
    var leader = leader(LEASE);
    leader.host().step(new Input.TransferLeadership(5, new MemberId(2)));
    leader.group().pass(11);
    leader.receive(3, leader.alive(12));

    assertEquals(Role.LEADER, leader.node().role());
    assertEquals(false, servesImmediately(leader));
  }

  @Test
  void fastFollowerClockInvalidatesTheLease() {
    var leader = leader(LEASE);
    leader.group().pass(1);

    // Ten ticks have passed for it, and one for the leader.
    leader.receive(2, new HeartbeatReply(4, 2, leader.group().nowNanos() + 9 * TICK));

    assertEquals(false, servesImmediately(leader));
  }

  @Test
  void clockOffsetWithoutDriftKeepsTheLease() {
    var leader = SingleMember.settledLeader(LEASE, disk(3, 3, 1));
    for (int round = 1; round <= 5; round++) {
      leader.group().pass(1);
      leader.receive(2, new HeartbeatReply(4, round, 12_345 + round * TICK));
    }

    assertTrue(servesImmediately(leader));
  }

  @Test
  void leaseNeedsCheckQuorum() {
    var builder = Harness.PLAIN.but().reads(RaftConfig.Reads.LEASE);

    assertThrows(IllegalArgumentException.class, builder::build);
  }

  @Test
  void startingMemberGrantsNoVoteForAnElectionTimeout() {
    var member = SingleMember.follower(LEASE, disk(3, 3, 1));

    var early = member.receive(2, new VoteRequest(4, at(9, 3), false));
    var late =
        member
            .node()
            .step(
                member.group().nowNanos() + 10 * TICK,
                new Input.Received(new MemberId(2), new VoteRequest(4, at(9, 3), false)));

    assertEquals(List.of(), early);
    assertTrue(late.contains(new Effect.Send(new MemberId(2), new VoteReply(4, true), 1)));
  }

  @Test
  void strayMessageOfALaterTermDoesNotEndThePromise() {
    var member = SingleMember.follower(LEASE, disk(3, 3, 1));
    member.receive(2, new Heartbeat(3, 0, 1));
    member.takeSent();

    member.receive(3, new VoteReply(7, false));
    member.receive(3, new VoteRequest(8, at(9, 7), false));

    assertEquals(7, member.node().term());
    assertEquals(Optional.empty(), member.node().votedFor());
    assertEquals(List.of(), member.takeSent());
  }

  @Test
  void soleVoterCampaignsImmediatelyOnlyIfItsMembershipIsCommitted() {
    var found = disk(2, 3, 1);
    var removal = new Entry(2, 3, new Entry.Membership(Harness.configuration(1)));
    var entries = List.of(found.entries().getFirst(), removal);
    var left = new DurableState(found.hardState(), found.snapshot(), entries);

    var member = SingleMember.follower(LEASE, left);
    var founder = SingleMember.follower(LEASE, disk(1, 3, 1));

    assertEquals(Role.LEADER, founder.node().role());
    assertEquals(Role.FOLLOWER, member.node().role(), "member 2 may lead and count on its vote");
    member.group().pass(20);
    assertEquals(Role.LEADER, member.node().role());
  }

  @Test
  void transferTargetGetsVotesDespiteTheLease() {
    var member = SingleMember.follower(LEASE, disk(3, 3, 1));
    member.receive(2, new Heartbeat(3, 0, 1));
    member.takeSent();

    member.receive(3, new VoteRequest(4, at(9, 3), true));

    assertEquals(List.of(new VoteReply(4, true)), member.takeSentTo(3));
  }

  @Test
  void followerKeepsItsLeaderDuringTheLease() {
    var member = SingleMember.follower(LEASE, disk(3, 3, 1));
    member.receive(2, new Heartbeat(3, 0, 1));

    member.host().step(new Input.ForgetLeader());

    assertEquals(Optional.of(new MemberId(2)), member.node().leader());
  }
}
