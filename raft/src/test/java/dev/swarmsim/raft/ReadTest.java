package dev.swarmsim.raft;

import static dev.swarmsim.raft.Harness.disk;
import static dev.swarmsim.raft.Harness.member;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.raft.Effect.ReadReady;
import dev.swarmsim.raft.Effect.Refusal;
import dev.swarmsim.raft.Effect.Refused;
import dev.swarmsim.raft.Message.Heartbeat;
import dev.swarmsim.raft.Message.HeartbeatReply;
import dev.swarmsim.raft.Message.ReadRequest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests leader reads, for which a round of heartbeats confirms the leadership (dissertation §6.4).
 */
class ReadTest {
  private static List<Effect> results(Host host) {
    return host.takeEffects().stream()
        .filter(effect -> effect instanceof ReadReady || effect instanceof Refused)
        .toList();
  }

  private static List<Effect> read(SingleMember member, long request) {
    member.host().takeEffects();
    member.host().step(new Input.Read(request));
    return results(member.host());
  }

  @ParameterizedTest
  @EnumSource(RaftConfig.Reads.class)
  void anyMemberReadsTheStateCommittedAtRequestTime(RaftConfig.Reads reads) {
    var config = Harness.config(false, true).but().reads(reads).build();
    var group = Harness.group(3, config);
    group.pass(25);
    int leader = (int) group.leader().orElseThrow().id().value();
    int[] asked = {leader, leader % 3 + 1, (leader + 1) % 3 + 1, leader, leader % 3 + 1, leader};

    for (int i = 0; i < asked.length; i++) {
      for (int j = 0; j < 10; j++) {
        group.propose(leader, "x");
      }
      var host = group.host(asked[i]);
      host.takeEffects();
      host.step(new Input.Read(i));
      group.settle();

      assertEquals(List.of(new ReadReady(i, 12 + 10 * i)), results(host), "request " + i);
    }
  }

  @Test
  void learnerServesReadsButConfirmsNone() {
    var group = Harness.group(1, Harness.PLAIN);
    group.pass(0);
    group.host(1).step(new Input.Change(1, new MembershipChange.AddLearner(member(2))));
    group.start(2, DurableState.EMPTY);
    group.settle();
    group.pass(2);
    group.host(2).takeEffects();

    group.host(2).step(new Input.Read(7));
    group.settle();

    assertEquals(List.of(new ReadReady(7, 3)), results(group.host(2)));
  }

  @Test
  void soleVoterServesReadsImmediatelyWithoutItsLearner() {
    var configuration = new Configuration(List.of(member(1)), List.of(), List.of(member(2)));
    var single = SingleMember.follower(Harness.PLAIN, DurableState.founding(configuration));

    assertEquals(List.of(new ReadReady(1, 2)), read(single, 1));
  }

  @Test
  void leaderServesNoReadBeforeItsFirstCommit() {
    var leader = SingleMember.leader(Harness.PLAIN, disk(3, 3, 1));
    leader.takeSent();

    assertEquals(List.of(), read(leader, 1));
    assertEquals(List.of(), leader.takeSent(), "nor does it ask");
    leader.receive(2, leader.accepted(2));
    assertEquals(List.of(), results(leader.host()));
    leader.receive(2, leader.alive(1));

    assertEquals(List.of(new ReadReady(1, 2)), results(leader.host()));
  }

  @Test
  void onlyRepliesToALaterRoundConfirmARead() {
    var leader = SingleMember.settledLeader(Harness.PLAIN, disk(3, 3, 1));
    leader.group().pass(2);

    assertEquals(List.of(), read(leader, 1));
    leader.receive(2, leader.alive(1));
    leader.receive(2, leader.alive(2));
    leader.receive(2, leader.alive(99));
    leader.receive(2, leader.alive(0));
    assertEquals(List.of(), results(leader.host()));
    leader.receive(2, leader.alive(3));

    assertEquals(List.of(new ReadReady(1, 2)), results(leader.host()));
  }

  @Test
  void oneReplyOrADuplicateIsNoQuorumOfFive() {
    var leader = SingleMember.settledLeader(Harness.PLAIN, disk(5, 3, 1));

    read(leader, 1);
    leader.receive(2, leader.alive(1));
    leader.receive(2, leader.alive(1));
    assertEquals(List.of(), results(leader.host()));
    leader.receive(3, leader.alive(1));

    assertEquals(List.of(new ReadReady(1, 2)), results(leader.host()));
  }

  @Test
  void learnersConfirmNothing() {
    var configuration =
        new Configuration(
            List.of(member(1), member(2), member(3)), List.of(), List.of(member(4), member(5)));
    var leader = SingleMember.settledLeader(Harness.PLAIN, DurableState.founding(configuration));

    read(leader, 1);
    leader.receive(4, leader.alive(1));
    leader.receive(5, leader.alive(1));

    assertEquals(List.of(), results(leader.host()));
  }

  @Test
  void inAJointMembershipBothHalvesConfirm() {
    var joint =
        new Configuration(
            List.of(member(1), member(2), member(3)),
            List.of(member(1), member(4), member(5)),
            List.of());
    var leader = SingleMember.settledLeader(Harness.PLAIN, DurableState.founding(joint));

    read(leader, 1);
    leader.receive(2, leader.alive(1));
    leader.receive(3, leader.alive(1));
    assertEquals(List.of(), results(leader.host()));
    leader.receive(4, leader.alive(1));

    assertEquals(List.of(new ReadReady(1, 2)), results(leader.host()));
  }

  @Test
  void readsDuringARoundShareTheNextRound() {
    var leader = SingleMember.settledLeader(Harness.PLAIN, disk(3, 3, 1));
    read(leader, 1);
    read(leader, 2);
    read(leader, 3);
    assertEquals(1, leader.takeSentTo(2).stream().filter(Heartbeat.class::isInstance).count());

    leader.receive(2, leader.alive(1));
    assertEquals(List.of(new ReadReady(1, 2)), results(leader.host()));
    leader.receive(3, leader.alive(2));

    assertEquals(List.of(new ReadReady(2, 2), new ReadReady(3, 2)), results(leader.host()));
  }

  @Test
  void readCompletesOnce() {
    var leader = SingleMember.settledLeader(Harness.PLAIN, disk(3, 3, 1));
    read(leader, 1);
    leader.receive(2, leader.alive(1));
    results(leader.host());

    leader.receive(2, leader.alive(1));
    leader.receive(3, leader.alive(1));
    leader.receive(3, new Heartbeat(9, 0, 1));

    assertEquals(List.of(), results(leader.host()));
  }

  @Test
  void deposedLeaderRejectsUnconfirmedReads() {
    var leader = SingleMember.settledLeader(Harness.PLAIN, disk(3, 3, 1));
    read(leader, 1);
    read(leader, 2);

    leader.receive(3, new Heartbeat(9, 0, 1));

    assertEquals(
        List.of(new Refused(1, Refusal.NOT_LEADER), new Refused(2, Refusal.NOT_LEADER)),
        results(leader.host()));
  }

  @ParameterizedTest
  @EnumSource(
      value = Effect.Role.class,
      names = {"FOLLOWER", "PRE_CANDIDATE", "CANDIDATE"})
  void memberWithoutALeaderRejectsReads(Effect.Role role) {
    var member = SingleMember.in(role, disk(3, 3, 1));

    assertEquals(List.of(new Refused(1, Refusal.NOT_LEADER)), read(member, 1));
  }

  @Test
  void readsOfNonMembersAreIgnored() {
    var leader = SingleMember.settledLeader(Harness.PLAIN, disk(3, 3, 1));

    leader.receive(8, new ReadRequest(4, 1));
    leader.receive(2, leader.alive(1));

    assertEquals(List.of(), leader.takeSentTo(8));
  }

  @Test
  void readMayMissEntriesCommittedAfterItsRoundBegan() {
    var leader = SingleMember.settledLeader(Harness.PLAIN, disk(3, 3, 1));
    read(leader, 1);
    leader.propose(2, "later");
    leader.receive(2, leader.accepted(3));

    leader.receive(2, leader.alive(1));

    assertEquals(List.of(new ReadReady(1, 2)), results(leader.host()));
  }

  @Test
  void replyOfALaterTermConfirmsNothing() {
    var leader = SingleMember.settledLeader(Harness.PLAIN, disk(3, 3, 1));
    read(leader, 1);

    leader.receive(2, new HeartbeatReply(5, 1, 0));

    assertEquals(List.of(new Refused(1, Refusal.NOT_LEADER)), results(leader.host()));
  }

  @Test
  void replyToAHeartbeatOfAnOlderTermConfirmsNoRead() {
    var leader = SingleMember.settledLeader(Harness.PLAIN, disk(3, 3, 1));
    var follower = SingleMember.follower(Harness.PLAIN, disk(3, leader.node().term(), 1));
    follower.receive(2, new Heartbeat(2, 0, 1));
    Message sentBeforeTheRead = follower.takeSentTo(2).getFirst();
    read(leader, 1);

    leader.receive(2, sentBeforeTheRead);
    assertEquals(List.of(), results(leader.host()));

    leader.receive(2, leader.alive(1));
    assertEquals(List.of(new ReadReady(1, 2)), results(leader.host()));
  }
}
