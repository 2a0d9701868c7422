package dev.swarmsim.raft;

import static dev.swarmsim.raft.Harness.at;
import static dev.swarmsim.raft.Harness.bytes;
import static dev.swarmsim.raft.Harness.disk;
import static dev.swarmsim.raft.Harness.member;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.raft.FollowerStatus.Sending;
import dev.swarmsim.raft.Message.AppendAccepted;
import dev.swarmsim.raft.Message.AppendRejected;
import dev.swarmsim.raft.Message.SnapshotChunk;
import dev.swarmsim.raft.Message.SnapshotReply;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how a leader sends a snapshot in chunks, and when it starts and stops (§7). */
class SnapshotSendingTest {
  private static final Configuration THREE = Harness.configuration(3);

  /**
   * Returns a leader of term 4 that has begun to send follower 2 a snapshot of 9 bytes in chunks of
   * 4.
   */
  private static SingleMember sending(RaftConfig config) {
    var leader = SingleMember.leader(config, disk(3, 3, 1));
    leader.receive(3, new AppendAccepted(4, 2));
    leader.host().step(new Input.SnapshotTaken(2, bytes("the state")));
    leader.takeSent();
    leader.receive(2, new AppendRejected(4, 1, at(0, 0)));
    return leader;
  }

  private static List<Long> offsets(List<Message> sent) {
    return sent.stream()
        .filter(SnapshotChunk.class::isInstance)
        .map(message -> ((SnapshotChunk) message).offset())
        .toList();
  }

  @Test
  void rejectionBeforeTheFirstEntryTriggersASnapshot() {
    var leader = sending(Harness.PLAIN);

    assertEquals(Sending.SNAPSHOT, leader.status(2).sending());
    var state = bytes("the state");
    assertEquals(
        List.of(
            new SnapshotChunk(
                4,
                at(2, 4),
                THREE,
                0,
                bytes("the "),
                false,
                new Snapshot(at(2, 4), THREE, state).checksum())),
        leader.takeSentTo(2));
  }

  @Test
  void entriesWaitingForABatchMayBeCompacted() {
    var config = Harness.PLAIN.but().gatherBytes(1000).build();
    var leader = SingleMember.settledLeader(config, disk(3, 3, 1));
    leader.propose(1, "under way to both");
    leader.propose(2, "waits for follower 2");
    leader.receive(3, leader.accepted(3));
    leader.receive(3, leader.accepted(4));
    leader.host().step(new Input.SnapshotTaken(4, bytes("the state")));

    leader.propose(3, "more");

    assertEquals(Sending.SNAPSHOT, leader.status(2).sending());
  }

  @Test
  void eachReplyTriggersTheNextChunkUntilTheLast() {
    var leader = sending(Harness.PLAIN);
    leader.takeSent();

    leader.receive(2, new SnapshotReply(4, at(2, 4), 4));
    leader.receive(2, new SnapshotReply(4, at(2, 4), 8));
    assertEquals(List.of(4L, 8L), offsets(leader.takeSentTo(2)));
    leader.receive(2, new SnapshotReply(4, at(2, 4), 9));

    assertEquals(Sending.REPLICATE, leader.status(2).sending());
    assertEquals(2, leader.status(2).match());
    assertEquals(3, leader.status(2).next());
  }

  @Test
  void duplicateReplySendsNothing() {
    var leader = sending(Harness.PLAIN);
    leader.receive(2, new SnapshotReply(4, at(2, 4), 4));
    leader.takeSent();

    leader.receive(2, new SnapshotReply(4, at(2, 4), 4));

    assertEquals(List.of(), leader.takeSent());
  }

  @Test
  void replyAboutAnotherSnapshotIsIgnored() {
    var leader = sending(Harness.PLAIN);
    leader.takeSent();

    leader.receive(2, new SnapshotReply(4, at(1, 1), 9));
    leader.receive(3, new SnapshotReply(4, at(2, 4), 9));

    assertEquals(Sending.SNAPSHOT, leader.status(2).sending());
    assertEquals(0, leader.status(2).match());
    assertEquals(List.of(), leader.takeSent());
  }

  @Test
  void sufficientAcceptanceEndsTheTransfer() {
    var leader = sending(Harness.PLAIN);

    leader.receive(2, new AppendAccepted(4, 1));
    assertEquals(Sending.SNAPSHOT, leader.status(2).sending());
    leader.receive(2, new AppendAccepted(4, 2));

    assertEquals(Sending.REPLICATE, leader.status(2).sending());
  }

  @Test
  void acceptanceWithinTheLogEndsTheTransferEarly() {
    var config = Harness.PLAIN.but().entriesForSlowFollowers(1).build();
    var leader = SingleMember.leader(config, disk(3, 3, 1, 3, 3));
    leader.receive(3, new AppendAccepted(4, 4));
    leader.host().step(new Input.SnapshotTaken(4, bytes("the state")));
    leader.receive(2, new AppendRejected(4, 3, at(0, 0)));
    assertEquals(Sending.SNAPSHOT, leader.status(2).sending());
    leader.takeSent();

    leader.receive(2, new AppendAccepted(4, 3));

    assertEquals(Sending.REPLICATE, leader.status(2).sending());
    assertEquals(at(3, 3), leader.takeAppendsTo(2).getFirst().previous());
  }

  @Test
  void chunkCountsAsLostAfterTwoHeartbeatReplies() {
    var leader = sending(Harness.PLAIN);
    leader.group().pass(3);
    leader.takeSent();

    leader.receive(2, leader.alive(1));
    assertEquals(List.of(), leader.takeSentTo(2));
    leader.receive(2, leader.alive(2));
    assertEquals(List.of(0L), offsets(leader.takeSentTo(2)));
    leader.receive(2, leader.alive(3));

    assertEquals(List.of(), leader.takeSentTo(2));
  }

  @Test
  void earlierHeartbeatsDoNotMarkAChunkAsLost() {
    var leader = sending(Harness.PLAIN);
    leader.group().pass(3);
    leader.receive(2, new SnapshotReply(4, at(2, 4), 4));
    leader.takeSent();

    for (int round = 1; round <= 3; round++) {
      leader.receive(2, leader.alive(round));
    }

    assertEquals(List.of(), leader.takeSentTo(2));
  }

  @Test
  void restartedReceiverGetsTheSnapshotFromTheStart() {
    var leader = sending(Harness.PLAIN);
    leader.receive(2, new SnapshotReply(4, at(2, 4), 4));
    leader.takeSent();

    leader.receive(2, new SnapshotReply(4, at(2, 4), 0));

    assertEquals(List.of(0L), offsets(leader.takeSentTo(2)));
  }

  @Test
  void silentFollowerGetsNoSnapshotUntilItReplies() {
    var leader = SingleMember.leader(Harness.config(false, true), disk(3, 3, 1));
    leader.receive(3, new AppendAccepted(4, 2));
    leader.receive(2, new AppendRejected(4, 1, at(0, 0)));
    leader.host().step(new Input.SnapshotTaken(2, bytes("the state")));
    for (int tick = 1; tick <= 21; tick++) {
      leader.group().pass(1);
      leader.receive(3, leader.alive(tick));
    }
    leader.propose(1, "a");
    assertEquals(Sending.PROBE, leader.status(2).sending());
    leader.takeSent();

    leader.receive(2, leader.alive(21));

    assertEquals(List.of(0L), offsets(leader.takeSentTo(2)));
  }

  @Test
  void runningTransferFinishesDespiteANewerSnapshot() {
    var leader = sending(Harness.PLAIN);
    leader.propose(1, "a");
    leader.receive(3, leader.accepted(3));
    leader.host().step(new Input.SnapshotTaken(3, bytes("newer state")));
    leader.takeSent();

    leader.receive(2, new SnapshotReply(4, at(2, 4), 4));
    leader.receive(2, new SnapshotReply(4, at(2, 4), 8));
    leader.receive(2, new SnapshotReply(4, at(2, 4), 9));

    var sent = leader.takeSentTo(2);
    assertEquals(List.of(4L, 8L, 0L), offsets(sent));
    assertEquals(at(3, 4), ((SnapshotChunk) sent.getLast()).last(), "then the newer one");
  }

  @Test
  void followerThatIsIsolatedOverSeveralSnapshotsCatchesUp() {
    var group = Harness.group(3, Harness.PLAIN).campaign(1);
    group.cutOff(3);
    for (int round = 1; round <= 5; round++) {
      for (int i = 0; i < 20; i++) {
        group.propose(1, "x");
      }
      long applied = group.node(1).appliedIndex();
      group.host(1).step(new Input.SnapshotTaken(applied, bytes("state of " + applied)));
    }
    group.heal();

    group.pass(5);
    group.propose(1, "y");

    assertEquals(group.node(1).commitIndex(), group.node(3).appliedIndex());
  }

  @Test
  void learnerReceivesSnapshots() {
    var group = Harness.group(1, Harness.PLAIN);
    group.pass(0);
    group.propose(1, "a");
    group.host(1).step(new Input.SnapshotTaken(3, bytes("the state")));
    group.host(1).step(new Input.Change(1, new MembershipChange.AddLearner(member(2))));
    group.start(2, DurableState.EMPTY);

    group.pass(5);

    assertEquals(4, group.node(2).appliedIndex());
    assertEquals(at(3, 2), group.node(2).log().snapshotPosition());
  }

  @Test
  void redundantOrOutdatedSnapshotsAreIgnored() {
    var member = SingleMember.follower(Harness.PLAIN, disk(1, 3, 1));
    member.host().step(new Input.SnapshotTaken(2, bytes("two")));

    assertEquals(List.of(), member.host().step(new Input.SnapshotTaken(2, bytes("again"))));
    assertEquals(List.of(), member.host().step(new Input.SnapshotTaken(1, bytes("older"))));
    assertEquals(List.of(), member.host().step(new Input.SnapshotTaken(0, bytes("nothing"))));

    assertEquals(at(2, 4), member.node().log().snapshotPosition());
  }

  @Test
  void entriesAreKeptForSlowFollowers() {
    var config = Harness.PLAIN.but().entriesForSlowFollowers(2).build();
    var member = SingleMember.follower(config, disk(1, 3, 1));
    for (int i = 0; i < 5; i++) {
      member.propose(i, "x");
    }

    member.host().step(new Input.SnapshotTaken(6, bytes("six")));

    assertEquals(5, member.node().log().firstIndex());
    assertEquals(7, member.node().log().lastIndex());
    assertEquals(at(6, 4), member.node().log().snapshotPosition());
  }
}
