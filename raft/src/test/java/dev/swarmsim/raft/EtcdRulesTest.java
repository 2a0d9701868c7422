package dev.swarmsim.raft;

import static dev.swarmsim.raft.Harness.at;
import static dev.swarmsim.raft.Harness.disk;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each difference between the two {@link ElectionRules}. */
class EtcdRulesTest {
  private static RaftConfig config(ElectionRules rules) {
    return Harness.PLAIN.but().electionRules(rules).build();
  }

  @Test
  void libraryDefaultsToThePaper() {
    assertEquals(ElectionRules.PAPER, RaftConfig.local().electionRules());
    assertEquals(ElectionRules.PAPER, RaftConfig.docker().electionRules());
  }

  @ParameterizedTest
  @EnumSource(ElectionRules.class)
  void onlyEtcdLetsRejectedCandidatesPostponeAnElection(ElectionRules rules) {
    var member = SingleMember.follower(config(rules), disk(3, 3, 1));
    for (int round = 1; round <= 40; round++) {
      member.group().pass(1);
      member.receive(2, new Message.VoteRequest(10L * round, at(0, 0), false));
    }

    assertEquals(
        rules == ElectionRules.PAPER,
        member.takeSentTo(3).stream().anyMatch(Message.VoteRequest.class::isInstance));
  }

  @ParameterizedTest
  @EnumSource(ElectionRules.class)
  void onlyThePaperRepliesToAStaleCandidate(ElectionRules rules) {
    var member = SingleMember.follower(config(rules), disk(3, 3, 1));

    assertEquals(
        rules == ElectionRules.ETCD,
        member.receive(2, new Message.VoteRequest(2, at(9, 2), false)).isEmpty());
  }

  @ParameterizedTest
  @EnumSource(ElectionRules.class)
  void etcdRepliesToAStaleLeaderOnlyWithCheckQuorum(ElectionRules rules) {
    var stale = new Message.Heartbeat(2, 0, 1);
    var plain = SingleMember.follower(config(rules), disk(3, 3, 1));
    var checking =
        SingleMember.follower(config(rules).but().checkQuorum(true).build(), disk(3, 3, 1));

    assertEquals(rules == ElectionRules.ETCD, plain.receive(2, stale).isEmpty());
    assertEquals(1, checking.receive(2, stale).size());
  }

  @ParameterizedTest
  @EnumSource(ElectionRules.class)
  void onlyThePaperDrawsATimeoutPerHeartbeat(ElectionRules rules) {
    var member = SingleMember.follower(config(rules), disk(3, 3, 1));
    var deadlines = new TreeSet<Long>();
    for (int round = 1; round <= 20; round++) {
      member.receive(2, new Message.Heartbeat(3, 0, round));
      deadlines.add(member.node().deadlineNanos());
    }

    assertEquals(rules == ElectionRules.ETCD, deadlines.size() == 1);
  }

  @ParameterizedTest
  @EnumSource(ElectionRules.class)
  void onlyThePaperSendsEntriesBeforeTheyAreSaved(ElectionRules rules) {
    var leader = SingleMember.settledLeader(config(rules), disk(3, 3, 1));

    List<Boolean> waits =
        leader.propose(1, "x").stream()
            .filter(Effect.Send.class::isInstance)
            .map(send -> ((Effect.Send) send).afterPersist() > 0)
            .distinct()
            .toList();

    assertEquals(List.of(rules == ElectionRules.ETCD), waits);
  }
}
