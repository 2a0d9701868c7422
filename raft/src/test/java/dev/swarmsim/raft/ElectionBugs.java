package dev.swarmsim.raft;

import static dev.swarmsim.raft.Invariants.ELECTION_SAFETY;
import static dev.swarmsim.raft.Invariants.LEADER_COMPLETENESS;
import static dev.swarmsim.raft.Invariants.LINEARIZABILITY;
import static dev.swarmsim.raft.Invariants.LIVENESS;
import static dev.swarmsim.raft.Invariants.STABILITY;
import static dev.swarmsim.raft.Invariants.STATE_MACHINE_SAFETY;

import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.raft.quorum.VoteResult;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Planted bugs in votes, terms and leadership. */
final class ElectionBugs {
  private ElectionBugs() {}

  static List<PlantedBug> all() {
    return List.of(
        PlantedBug.of(
            "M08",
            "a vote of an older term counts",
            "little-raft 44",
            Profile.lateness(),
            RuleOverrides.in(_ -> new AcceptsOldTerms(Message.VoteReply.class)).withStepsWatched(),
            Invariants.STEPS,
            ELECTION_SAFETY,
            LEADER_COMPLETENESS),
        PlantedBug.of(
            "M09",
            "votes are counted, not voters: a repeated reply counts twice",
            "xraft 27; akka-raft 45",
            Profile.lateness().voters(5, 5),
            RuleOverrides.inHost(CountsReplies::new),
            ELECTION_SAFETY,
            LEADER_COMPLETENESS),
        PlantedBug.of(
            "M10",
            "a member votes for two candidates in one term",
            "paper §5.2; CCF 3810",
            Profile.faults(),
            RuleOverrides.in(_ -> new VotesTwice()),
            ELECTION_SAFETY),
        PlantedBug.of(
            "M11",
            "a vote is granted without comparing logs",
            "paper §5.4.1",
            Profile.divergence(),
            RuleOverrides.in(_ -> new VotesForAnyLog()),
            LEADER_COMPLETENESS),
        PlantedBug.of(
            "M12a",
            "logs are compared by length first",
            "openraft a48a3282; jgroups-raft b87f5f3",
            Profile.divergence(),
            RuleOverrides.in(_ -> new ComparesLengthFirst()),
            LEADER_COMPLETENESS,
            STATE_MACHINE_SAFETY),
        PlantedBug.of(
            "M12b",
            "a log must be ahead in term and in length to get a vote",
            "openraft a48a3282; jgroups-raft b87f5f3",
            Profile.divergence().rounds(80),
            RuleOverrides.in(_ -> new ComparesBoth()),
            LIVENESS),
        PlantedBug.of(
            "M17",
            "a leader ignores a later term in a reply",
            "paper §5.1; TemporalStore 116",
            Profile.recovery().rounds(80).checkQuorum(true),
            RuleOverrides.inHost(IgnoresLaterTerm::new),
            LIVENESS,
            STABILITY),
        PlantedBug.of(
            "M18",
            "every vote request resets the election timer",
            "Students' Guide to Raft; paper §5.2",
            Profile.oddClocks(),
            RuleOverrides.in(_ -> new ResetsTimerOnEveryRequest()),
            LIVENESS),
        PlantedBug.of(
            "M19",
            "all members draw the same election timeouts",
            "paper §5.2, §9.3",
            Profile.recovery().named("equal start").voters(3, 3).rounds(1).preVote(false),
            RuleOverrides.inHost(SameWaits::new),
            LIVENESS),
        PlantedBug.of(
            "M23",
            "a leader without a quorum does not step down",
            "KAFKA-15489, KAFKA-13621; etcd check-quorum",
            Profile.recovery().checkQuorum(true),
            RuleOverrides.in(_ -> new NeverStepsDown()),
            LIVENESS),
        PlantedBug.of(
            "M24",
            "voters with a leader deny votes, and one follower keeps a leader from stepping down",
            "openraft 2080; cockroach 107060; Cloudflare 2020-11; etcd 8334",
            Profile.recovery().named("bridge").checkQuorum(true).often(Fault.LEADER_KEEPS_ONE, 20),
            RuleOverrides.in(StaysWithOneFollower::new),
            LIVENESS),
        PlantedBug.of(
            "M25",
            "with check-quorum, messages from older terms are dropped without a reply",
            "etcd 8501; raft-rs 3012d3c",
            Profile.recovery().rounds(80).checkQuorum(true),
            RuleOverrides.inHost(DropsOldSilently::new),
            LIVENESS),
        PlantedBug.of(
            "M33",
            "vote requests from a removed member disrupt the leader",
            "dissertation §4.2.3; hashicorp 99125f5; etcd 8499",
            Profile.churn().preVote(false),
            RuleOverrides.in(_ -> new IgnoresLeaderContact()),
            STABILITY,
            LIVENESS),
        PlantedBug.of(
            "M45",
            "a quorum is (N+1)/2 in integers",
            "course notes",
            Profile.faults().voters(2, 4).quorumRule(QuorumRule.HALF),
            RuleOverrides.in(_ -> new SafetyRules()),
            Invariants.QUORUM_HOLDS,
            ELECTION_SAFETY,
            LEADER_COMPLETENESS),
        PlantedBug.of(
            "M47",
            "a candidate does not follow the leader of its own term",
            "paper §5.2",
            Profile.recovery().rounds(80).checkQuorum(true),
            RuleOverrides.inHost(CandidateIsDeaf::new),
            LIVENESS),
        PlantedBug.of(
            "M49",
            "a transfer target starts its election before it has the whole log",
            "etcd transfer tests; hashicorp 581; Ratis 1817",
            Profile.recovery().named("slow transfer").checkQuorum(true).takesOver(),
            RuleOverrides.in(_ -> new TransfersTooEarly()),
            STABILITY,
            LIVENESS),
        PlantedBug.of(
            "M22a",
            "a lease lasts longer than the voters withhold their votes",
            "etcd 6005; tikv 964; nebula 2723; yugabyte 16",
            Profile.lease(),
            RuleOverrides.in(_ -> new LongLease()).withStepsWatched(),
            Invariants.STEPS,
            LINEARIZABILITY),
        PlantedBug.of(
            "M22b",
            "a voter does not wait for the end of the lease it granted",
            "SOFAJRaft 26; dissertation §6.4.1",
            Profile.lease(),
            RuleOverrides.in(_ -> new IgnoresLeaderContact()).withStepsWatched(),
            Invariants.STEPS,
            LINEARIZABILITY),
        PlantedBug.of(
            "M22c",
            "a lease makes no allowance for a leader's clock that runs slow",
            "dissertation §6.4.1",
            Profile.lease(),
            RuleOverrides.in(member -> new TrustsItsClock(member)).withStepsWatched(),
            Invariants.STEPS,
            LINEARIZABILITY));
  }

  /** Processes messages of one kind regardless of their term. */
  static final class AcceptsOldTerms extends SafetyRules {
    private final Class<? extends Message> kind;

    AcceptsOldTerms(Class<? extends Message> kind) {
      this.kind = kind;
    }

    @Override
    boolean stale(Message message, long ownTerm) {
      return !kind.isInstance(message) && super.stale(message, ownTerm);
    }
  }

  private static final class VotesTwice extends SafetyRules {
    @Override
    boolean mayVote(Optional<MemberId> vote, Optional<MemberId> leader, MemberId candidate) {
      return true;
    }
  }

  private static final class VotesForAnyLog extends SafetyRules {
    @Override
    boolean upToDate(LogPosition candidateTip, LogPosition ownTip) {
      return true;
    }
  }

  private static final class ComparesLengthFirst extends SafetyRules {
    @Override
    boolean upToDate(LogPosition candidateTip, LogPosition ownTip) {
      return candidateTip.index() > ownTip.index()
          || (candidateTip.index() == ownTip.index() && candidateTip.term() >= ownTip.term());
    }
  }

  private static final class ComparesBoth extends SafetyRules {
    @Override
    boolean upToDate(LogPosition candidateTip, LogPosition ownTip) {
      return candidateTip.index() >= ownTip.index() && candidateTip.term() >= ownTip.term();
    }
  }

  private static final class ResetsTimerOnEveryRequest extends SafetyRules {
    @Override
    boolean voteResetsTimer(boolean granted) {
      return true;
    }
  }

  private static final class NeverStepsDown extends SafetyRules {
    @Override
    boolean keepsLeadership(VoteResult contact) {
      return true;
    }
  }

  /** Stays leader as long as any follower replies. */
  private static final class StaysWithOneFollower extends SafetyRules {
    private final SimMember self;

    StaysWithOneFollower(SimMember self) {
      this.self = self;
    }

    @Override
    boolean keepsLeadership(VoteResult contact) {
      for (SimMember other : self.group().members()) {
        if (other != self
            && other.up()
            && self.group().network().connected(self.id(), other.id())) {
          return true;
        }
      }
      return contact == VoteResult.WON;
    }
  }

  private static final class IgnoresLeaderContact extends SafetyRules {
    @Override
    boolean mayConsiderCandidate(boolean leaderActive, boolean transfer) {
      return true;
    }
  }

  private static final class TransfersTooEarly extends SafetyRules {
    @Override
    boolean mayHandOver(long match, long lastIndex) {
      return true;
    }
  }

  private static final class LongLease extends SafetyRules {
    @Override
    long leaseEnd(long sentNanos, long leaseNanos) {
      return sentNanos + 4 * leaseNanos;
    }
  }

  private static final class TrustsItsClock extends SafetyRules {
    private final SimMember self;

    TrustsItsClock(SimMember self) {
      this.self = self;
    }

    @Override
    long leaseEnd(long sentNanos, long leaseNanos) {
      RaftConfig config = self.group().config();
      return sentNanos + (config.electionTicks() - 1) * config.tickNanos();
    }
  }

  /** A repeated grant counts as if another had sent it. */
  private static final class CountsReplies extends HostRules {
    private final Set<Long> grantedTerms = new HashSet<>();
    private final Set<MemberId> granted = new HashSet<>();

    @Override
    Optional<Input.Received> incoming(SimMember member, Input.Received received) {
      if (!(received.message() instanceof Message.VoteReply reply)
          || !reply.granted()
          || reply.term() != member.node().term()) {
        return Optional.of(received);
      }
      if (grantedTerms.add(reply.term())) {
        granted.clear();
      }
      if (granted.add(received.from())) {
        return Optional.of(received);
      }
      for (Member voter : member.node().configuration().voters()) {
        if (!voter.id().equals(member.id()) && granted.add(voter.id())) {
          return Optional.of(new Input.Received(voter.id(), reply));
        }
      }
      return Optional.of(received);
    }
  }

  private static final class IgnoresLaterTerm extends HostRules {
    @Override
    Optional<Input.Received> incoming(SimMember member, Input.Received received) {
      boolean reply =
          received.message() instanceof Message.AppendAccepted
              || received.message() instanceof Message.AppendRejected
              || received.message() instanceof Message.HeartbeatReply
              || received.message() instanceof Message.SnapshotReply;
      boolean ignored = reply && received.message().term() > member.node().term();
      return ignored ? Optional.empty() : Optional.of(received);
    }
  }

  private static final class DropsOldSilently extends HostRules {
    @Override
    Optional<Input.Received> incoming(SimMember member, Input.Received received) {
      boolean old = received.message().term() < member.node().term();
      return old ? Optional.empty() : Optional.of(received);
    }
  }

  /** A pre-candidate is a candidate too. */
  private static final class CandidateIsDeaf extends HostRules {
    @Override
    Optional<Input.Received> incoming(SimMember member, Input.Received received) {
      boolean fromLeader =
          received.message() instanceof Message.AppendRequest
              || received.message() instanceof Message.Heartbeat
              || received.message() instanceof Message.SnapshotChunk;
      Effect.Role role = member.node().role();
      boolean campaigning = role == Effect.Role.CANDIDATE || role == Effect.Role.PRE_CANDIDATE;
      boolean deaf = fromLeader && campaigning && received.message().term() == member.node().term();
      return deaf ? Optional.empty() : Optional.of(received);
    }
  }

  private static final class SameWaits extends HostRules {
    @Override
    RandomGenerator random(RandomGenerator own) {
      return () -> 0L;
    }
  }
}
