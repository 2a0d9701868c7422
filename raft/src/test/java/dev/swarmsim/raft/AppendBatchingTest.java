package dev.swarmsim.raft;

import static dev.swarmsim.raft.Harness.disk;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.raft.Message.AppendRequest;
import dev.swarmsim.raft.Message.Heartbeat;
import dev.swarmsim.raft.Message.ReadRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how a leader batches small appends. */
class AppendBatchingTest {
  private static final RaftConfig GATHERING =
      Harness.PLAIN.but().checkQuorum(true).gatherBytes(1000).build();

  private static List<Integer> sizes(List<Message> sent) {
    return sent.stream()
        .filter(AppendRequest.class::isInstance)
        .map(message -> ((AppendRequest) message).entries().size())
        .toList();
  }

  private static SingleMember leader(RaftConfig config) {
    return SingleMember.settledLeader(config, disk(3, 3, 1));
  }

  @Test
  void entriesWaitForTheReplyToAppendsInFlight() {
    var leader = leader(GATHERING);

    leader.propose(1, "under way");
    leader.propose(2, "waits");
    leader.propose(3, "waits, too");
    assertEquals(List.of(1), sizes(leader.takeSentTo(2)));

    leader.receive(2, leader.accepted(3));
    assertEquals(List.of(2), sizes(leader.takeSentTo(2)));
  }

  @Test
  void fullBatchDoesNotWait() {
    var leader = leader(GATHERING);

    leader.propose(1, "under way");
    leader.propose(2, "long".repeat(250));

    assertEquals(List.of(1, 1), sizes(leader.takeSentTo(2)));
  }

  @Test
  void commitIndexAloneWaitsForTheNextHeartbeat() {
    var leader = leader(GATHERING);
    leader.propose(1, "a command");
    leader.takeSent();

    leader.receive(2, leader.accepted(3));
    assertEquals(3, leader.node().commitIndex());
    assertEquals(List.of(), leader.takeSent());

    leader.group().pass(1);
    assertEquals(3, ((Heartbeat) leader.takeSentTo(2).getFirst()).commit());
  }

  @Test
  void readingFollowerGetsTheCommitIndexImmediately() {
    var leader = leader(GATHERING.but().reads(RaftConfig.Reads.LEASE).build());
    leader.propose(1, "a command");
    leader.receive(2, leader.accepted(3));
    leader.takeSent();

    leader.receive(2, new ReadRequest(leader.node().term(), 1));

    var append = (AppendRequest) leader.takeSentTo(2).getLast();
    assertEquals(3, append.commit());
  }
}
