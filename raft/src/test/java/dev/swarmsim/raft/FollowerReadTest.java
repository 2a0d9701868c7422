package dev.swarmsim.raft;

import static dev.swarmsim.raft.Harness.at;
import static dev.swarmsim.raft.Harness.disk;
import static dev.swarmsim.raft.Harness.member;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.swarmsim.raft.Effect.ReadReady;
import dev.swarmsim.raft.Effect.Refusal;
import dev.swarmsim.raft.Effect.Refused;
import dev.swarmsim.raft.Message.Heartbeat;
import dev.swarmsim.raft.Message.ReadReply;
import dev.swarmsim.raft.Message.ReadRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests follower reads, which get their read index from the leader (dissertation §6.4). */
class FollowerReadTest {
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

  @Test
  void followerServesAReadOnlyAfterApplyingTheReadIndex() {
    var follower = SingleMember.follower(Harness.PLAIN, disk(3, 3, 1, 3));
    follower.receive(2, new Heartbeat(3, 1, 1));
    read(follower, 1);
    var request = (ReadRequest) follower.takeSentTo(2).getLast();

    follower.receive(2, new ReadReply(3, request.number(), 2));
    assertEquals(List.of(), results(follower.host()));
    follower.receive(2, new Message.AppendRequest(3, at(2, 3), List.of(), 2));

    assertEquals(List.of(new ReadReady(1, 2)), results(follower.host()));
  }

  @Test
  void replyCoversAllEarlierReadsAndNoLaterOnes() {
    var follower = SingleMember.follower(Harness.PLAIN, disk(3, 3, 1));
    follower.receive(2, new Heartbeat(3, 1, 1));
    read(follower, 1);
    long first = ((ReadRequest) follower.takeSentTo(2).getLast()).number();
    read(follower, 2);
    assertEquals(List.of(), follower.takeSentTo(2), "one question at a time");

    follower.receive(2, new ReadReply(3, first, 1));
    assertEquals(List.of(new ReadReady(1, 1)), results(follower.host()));
    long second = ((ReadRequest) follower.takeSentTo(2).getLast()).number();
    follower.receive(2, new ReadReply(3, first, 1));
    assertEquals(List.of(), results(follower.host()));
    follower.receive(2, new ReadReply(3, second, 1));

    assertEquals(List.of(new ReadReady(2, 1)), results(follower.host()));
  }

  @Test
  void replyToAnUnknownRequestCompletesNoRead() {
    var follower = SingleMember.follower(Harness.PLAIN, disk(3, 3, 1));
    follower.receive(2, new Heartbeat(3, 1, 1));
    follower.receive(2, new ReadReply(3, 5, 1));
    read(follower, 1);

    follower.receive(2, new ReadReply(3, Long.MAX_VALUE, 1));

    assertEquals(List.of(), results(follower.host()));
  }

  @Test
  void requestWithoutAReplyIsResentAfterTwoHeartbeats() {
    var follower = SingleMember.follower(Harness.PLAIN, disk(3, 3, 1));
    follower.receive(2, new Heartbeat(3, 1, 1));
    read(follower, 1);
    var first = follower.takeSentTo(2).getLast();

    follower.receive(2, new Heartbeat(3, 1, 2));
    var soon = follower.takeSentTo(2);
    follower.receive(2, new Heartbeat(3, 1, 3));

    assertFalse(soon.contains(first), "the reply may be in flight");
    assertEquals(first, follower.takeSentTo(2).getLast());
  }

  @Test
  void followerRejectsReadsWhenItLosesItsLeader() {
    for (Input loss :
        List.of(
            new Input.Received(new MemberId(3), new Heartbeat(4, 1, 1)),
            new Input.Received(new MemberId(3), new Message.VoteReply(4, false)),
            new Input.ForgetLeader())) {
      var follower = SingleMember.follower(Harness.PLAIN, disk(3, 3, 1));
      follower.receive(2, new Heartbeat(3, 1, 1));
      read(follower, 1);

      follower.host().step(loss);

      assertEquals(List.of(new Refused(1, Refusal.NOT_LEADER)), results(follower.host()));
    }
  }

  @Test
  void readIndexOfALostLeaderIsServedOnlyIfCommitted() {
    for (long index : new long[] {2, 3}) {
      var follower = SingleMember.follower(Harness.PLAIN, disk(3, 3, 1, 3));
      follower.host().holdWrites();
      follower.receive(2, new Heartbeat(3, 1, 1));
      read(follower, 1);
      var request = (ReadRequest) follower.takeSentTo(2).getLast();
      follower.receive(2, new ReadReply(3, request.number(), index));

      follower.receive(3, new Heartbeat(4, 2, 1));

      assertEquals(
          List.of(index == 2 ? new ReadReady(1, 2) : new Refused(1, Refusal.NOT_LEADER)),
          results(follower.host()));
    }
  }

  @Test
  void followerRejectsReadsWhenItStartsAnElection() {
    var follower = SingleMember.follower(Harness.PLAIN, disk(3, 3, 1));
    follower.receive(2, new Heartbeat(3, 1, 1));
    read(follower, 1);

    follower.group().pass(20);

    assertEquals(List.of(new Refused(1, Refusal.NOT_LEADER)), results(follower.host()));
  }
}
