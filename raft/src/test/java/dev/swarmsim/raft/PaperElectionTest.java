package dev.swarmsim.raft;

import static dev.swarmsim.raft.Harness.TICK;
import static dev.swarmsim.raft.Harness.at;
import static dev.swarmsim.raft.Harness.disk;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.Effect.Role;
import dev.swarmsim.raft.Message.AppendRequest;
import dev.swarmsim.raft.Message.Heartbeat;
import dev.swarmsim.raft.Message.VoteReply;
import dev.swarmsim.raft.Message.VoteRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The rules of §5.1 and §5.2 of the Raft paper, one by one. */
class PaperElectionTest {
  private static final Optional<MemberId> TWO = Optional.of(new MemberId(2));

  /** §5.1: «If a candidate or leader discovers that its term is out of date». */
  @ParameterizedTest
  @EnumSource(Role.class)
  void everyRoleFollowsALeaderOfALaterTerm(Role role) {
    var member = SingleMember.in(role, disk(3, 3, 1));

    member.receive(2, new AppendRequest(9, at(1, 1), List.of(), 0));

    assertEquals(Role.FOLLOWER, member.node().role());
    assertEquals(9, member.node().term());
    assertEquals(TWO, member.node().leader());
  }

  /** §5.1: «If a server receives a request with a stale term number, it rejects the request». */
  @ParameterizedTest
  @EnumSource(Role.class)
  void messageOfAnOlderTermChangesNoRole(Role role) {
    var member = SingleMember.in(role, disk(3, 3, 1));
    long term = member.node().term();
    var entry = new Entry(2, 2, new Entry.Noop());
    LogPosition last = member.node().log().last();

    for (Message old :
        List.of(
            new AppendRequest(2, at(1, 1), List.of(entry), 2),
            new Heartbeat(2, 2, 1),
            new VoteRequest(2, at(9, 2), false),
            new VoteReply(2, true),
            new Message.PreVoteRequest(2, at(9, 2)),
            new Message.PreVoteReply(2, true),
            new Message.AppendAccepted(2, 1),
            new Message.AppendRejected(2, 1, at(1, 1)),
            new Message.HeartbeatReply(2, 1, 0),
            new Message.SnapshotReply(2, at(9, 2), 1),
            new Message.ReadReply(2, 1, 1),
            new Message.ReadRequest(2, 1),
            new Message.TimeoutNow(2))) {
      member.receive(2, old);
    }

    assertEquals(role, member.node().role());
    assertEquals(term, member.node().term());
    assertEquals(last, member.node().log().last());
    assertEquals(1, member.node().commitIndex());
  }

  /** §5.2: «When servers start up, they begin as followers». */
  @Test
  void memberStartsAsAFollowerWithoutLeader() {
    var member = SingleMember.follower(Harness.PLAIN, disk(3, 3, 1));

    assertEquals(Role.FOLLOWER, member.node().role());
    assertEquals(Optional.empty(), member.node().leader());
  }

  /** §5.2: «Leaders send periodic heartbeats ... to all followers». */
  @Test
  void leaderSendsOneHeartbeatPerIntervalToEachFollower() {
    var leader =
        SingleMember.settledLeader(Harness.PLAIN.but().heartbeatTicks(3).build(), disk(3, 3, 1));

    leader.group().pass(2);
    assertEquals(List.of(), leader.takeSent());
    leader.group().pass(1);

    List<Harness.Envelope> sent = leader.takeSent();
    assertEquals(
        List.of(2L, 3L), sent.stream().map(envelope -> envelope.to().value()).sorted().toList());
    assertTrue(sent.stream().allMatch(envelope -> envelope.message() instanceof Heartbeat));
  }

  /** §5.2: «each candidate ... starts a new election by incrementing its term». */
  @Test
  void unelectedCandidateRetriesInTheNextTerm() {
    var candidate = SingleMember.candidate(Harness.PLAIN, disk(3, 3, 1));
    candidate.takeSent();

    candidate.group().pass(20);

    assertEquals(Role.CANDIDATE, candidate.node().role());
    assertEquals(5, candidate.node().term());
    var request = new VoteRequest(5, at(1, 1), false);
    assertEquals(
        List.of(
            new Harness.Envelope(SingleMember.SELF, new MemberId(2), request),
            new Harness.Envelope(SingleMember.SELF, new MemberId(3), request)),
        candidate.takeSent());
  }

  /** §5.2: «If the leader's term ... is at least as large as the candidate's current term». */
  @ParameterizedTest
  @CsvSource({"4", "5"})
  void candidateFollowsALeaderOfItsOwnOrALaterTerm(long term) {
    var candidate = SingleMember.candidate(Harness.PLAIN, disk(3, 3, 1));

    candidate.receive(2, new AppendRequest(term, at(1, 1), List.of(), 0));

    assertEquals(Role.FOLLOWER, candidate.node().role());
    assertEquals(term, candidate.node().term());
    assertEquals(TWO, candidate.node().leader());
  }

  /** §5.2: «election timeouts are chosen randomly from a fixed interval». */
  @Test
  void followerTimeoutsCoverOneToTwoTimesTheBase() {
    var follower = SingleMember.follower(Harness.PLAIN, disk(3, 3, 1));
    var waits = new TreeSet<Long>();

    for (int i = 0; i < 500; i++) {
      follower.receive(2, new Heartbeat(3, 0, i));
      waits.add(ticksToWait(follower));
    }

    assertEquals(tenToNineteen(), waits);
  }

  /**
   * §5.2: «Each candidate restarts its randomized election timeout at the start of an election».
   */
  @Test
  void candidateTimeoutsCoverOneToTwoTimesTheBase() {
    var candidate = SingleMember.candidate(Harness.PLAIN, disk(3, 3, 1));
    var waits = new TreeSet<Long>();

    for (int i = 0; i < 500; i++) {
      candidate.group().campaign(1);
      waits.add(ticksToWait(candidate));
    }

    assertEquals(tenToNineteen(), waits);
  }

  /** §5.2: «in most cases only a single server will time out». */
  @Test
  void twoOfFiveMembersRarelyTimeOutTogether() {
    var grids = new ArrayList<TickGrid>();
    for (int id = 1; id <= 5; id++) {
      grids.add(new TickGrid(Harness.PLAIN, new SplittableRandom(id), 0));
    }
    int collisions = 0;

    for (int round = 0; round < 1000; round++) {
      long now = round * TICK;
      long[] ticks =
          grids.stream()
              .mapToLong(grid -> (grid.electionDeadline(now) - now) / TICK)
              .sorted()
              .toArray();
      if (ticks[0] == ticks[1]) {
        collisions++;
      }
    }

    // Of five draws out of ten the least is drawn twice in 29 of 100 rounds.
    assertTrue(collisions < 350, collisions + " of 1000 rounds");
  }

  /** §5.2: «A candidate wins an election if it receives votes from a majority». */
  @ParameterizedTest
  @CsvSource({
    "3, ++, LEADER",
    "3, +, LEADER",
    "5, ++++, LEADER",
    "5, +++, LEADER",
    "5, ++, LEADER",
    "3, --, FOLLOWER",
    "5, ----, FOLLOWER",
    "5, +---, FOLLOWER",
    "3, '', CANDIDATE",
    "5, '', CANDIDATE",
    "5, +, CANDIDATE",
    "5, --, CANDIDATE",
    "4, +, CANDIDATE",
    "4, +-, CANDIDATE",
    "4, --, FOLLOWER",
    "2, -, FOLLOWER"
  })
  void majorityOfGrantsElectsAndMajorityOfRejectionsEndsTheElection(
      int voters, String replies, Role outcome) {
    var candidate = SingleMember.candidate(Harness.PLAIN, disk(voters, 3, 1));

    for (int i = 0; i < replies.length(); i++) {
      candidate.receive(2 + i, new VoteReply(4, replies.charAt(i) == '+'));
    }

    assertEquals(outcome, candidate.node().role());
    assertEquals(4, candidate.node().term());
  }

  /** §5.2: «Each server will vote for at most one candidate in a given term». */
  @ParameterizedTest
  @CsvSource({"0, 2, true", "0, 3, true", "2, 2, true", "3, 3, true", "2, 3, false", "3, 2, false"})
  void voterKeepsItsVoteForTheTerm(long votedFor, int asker, boolean granted) {
    var vote = votedFor == 0 ? Optional.<MemberId>empty() : Optional.of(new MemberId(votedFor));
    var found = disk(3, 3, 1);
    var voter =
        SingleMember.follower(
            Harness.PLAIN,
            new DurableState(new HardState(3, vote, 1), found.snapshot(), found.entries()));

    voter.receive(asker, new VoteRequest(3, at(1, 1), false));

    assertEquals(List.of(new VoteReply(3, granted)), voter.takeSentTo(asker));
  }

  private static long ticksToWait(SingleMember member) {
    return Math.ceilDiv(member.node().deadlineNanos() - member.group().nowNanos(), TICK);
  }

  private static Set<Long> tenToNineteen() {
    return new TreeSet<>(LongStream.rangeClosed(10, 19).boxed().toList());
  }
}
