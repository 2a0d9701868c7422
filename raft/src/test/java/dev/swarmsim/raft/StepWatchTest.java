package dev.swarmsim.raft;

import static dev.swarmsim.raft.Harness.at;
import static dev.swarmsim.raft.Harness.bytes;
import static dev.swarmsim.raft.Harness.disk;
import static dev.swarmsim.raft.Harness.member;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.raft.Message.AppendAccepted;
import dev.swarmsim.raft.Message.AppendRequest;
import dev.swarmsim.raft.Message.Heartbeat;
import dev.swarmsim.raft.Message.HeartbeatReply;
import dev.swarmsim.raft.Message.SnapshotChunk;
import dev.swarmsim.raft.Message.VoteReply;
import dev.swarmsim.raft.Message.VoteRequest;
import dev.swarmsim.raft.quorum.VoteResult;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * The step that breaks a rule is reported, and the same sequence with the rule is not. {@link
 * SimGroupProperties} and {@link ControlRuns} show that correct members raise no alarm.
 */
class StepWatchTest {
  private static final RaftConfig BY_LEASE =
      Harness.config(false, true)
          .but()
          .reads(RaftConfig.Reads.LEASE)
          .clockDriftPerMille(200)
          .build();

  /** Runs the sequence with that rule broken, and with the rule intact. */
  private static void assertNamed(
      String expected, RaftConfig config, SafetyRules broken, Consumer<Harness> course) {
    var right = new Harness(config);
    course.accept(right);
    assertEquals(List.of(), right.forbidden());

    var wrong = new Harness(config, broken);
    course.accept(wrong);
    assertEquals(List.of(expected), wrong.forbidden().stream().distinct().toList());
  }

  private static Host started(Harness group, DurableState durable) {
    Host host = group.start(1, durable);
    host.step(new Input.Woken());
    return host;
  }

  /** Member 1 leads term 4 by the vote of 2. */
  private static Host leading(Harness group, DurableState durable) {
    Host leader = started(group, durable);
    group.campaign(1);
    leader.receive(2, new VoteReply(leader.node().term(), true));
    assertEquals(Effect.Role.LEADER, leader.node().role());
    return leader;
  }

  @Test
  void acceptedMessageOfAnOlderTermIsDetected() {
    assertNamed(
        "acts upon a message of term 4 in term 5 (§5.1)",
        Harness.PLAIN,
        new ElectionBugs.AcceptsOldTerms(AppendRequest.class),
        group -> {
          Host follower = started(group, disk(3, 5, 1));
          Entry entry = new Entry(2, 4, new Entry.Command(bytes("late")));
          follower.receive(2, new AppendRequest(4, at(1, 1), List.of(entry), 2));
        });
  }

  @Test
  void commitBeyondTheRequestIsDetected() {
    assertNamed(
        "commits up to entry 3 by a request that covers 2 (figure 2)",
        Harness.PLAIN,
        new SafetyRules() {
          @Override
          long followerCommit(long leaderCommit, long lastCovered) {
            return leaderCommit;
          }
        },
        group ->
            started(group, disk(3, 3, 1, 2, 2))
                .receive(2, new AppendRequest(4, at(2, 2), List.of(), 9)));
  }

  @Test
  void acceptanceBeyondTheRequestIsDetected() {
    assertNamed(
        "accepts entries up to 3 by a request that covers 2 (§5.3)",
        Harness.PLAIN,
        new SafetyRules() {
          @Override
          long match(long lastCovered, long ownLastIndex) {
            return ownLastIndex;
          }
        },
        group ->
            started(group, disk(3, 3, 1, 2, 2))
                .receive(2, new AppendRequest(4, at(2, 2), List.of(), 2)));
  }

  @Test
  void snapshotThatDropsLaterEntriesIsDetected() {
    Configuration founders = Harness.configuration(3);
    int checksum = new Snapshot(at(3, 2), founders, bytes("x")).checksum();
    assertNamed(
        "drops entries 4 to 5 for a snapshot up to 3 (§7)",
        Harness.PLAIN,
        new SafetyRules() {
          @Override
          boolean hasSnapshot(LogPosition snapshotLast, long ownTermThere) {
            return false;
          }
        },
        group ->
            started(group, disk(3, 3, 1, 2, 2, 2, 2))
                .receive(
                    2, new SnapshotChunk(4, at(3, 2), founders, 0, bytes("x"), true, checksum)));
  }

  @Test
  void oldTermEntryCommittedByCountingIsDetected() {
    assertNamed(
        "commits entry 3 of term 2 by counting, in term 4 (§5.4.2)",
        Harness.PLAIN,
        new SafetyRules() {
          @Override
          boolean countsTowardsCommit(long entryTerm, long leaderTerm) {
            return true;
          }
        },
        group -> leading(group, disk(3, 3, 1, 2, 2)).receive(2, new AppendAccepted(4, 3)));
  }

  @Test
  void membershipChangeBeforeTheFirstCommitIsDetected() {
    assertNamed(
        "changes the membership before anything of its term 4 is committed (dissertation §4.1)",
        Harness.PLAIN,
        new SafetyRules() {
          @Override
          boolean mayChangeMembership(boolean committedInOwnTerm, boolean lastChangeCommitted) {
            return true;
          }
        },
        group ->
            leading(group, disk(3, 3, 1))
                .step(new Input.Change(1, new MembershipChange.AddVoter(member(4)))));
  }

  @Test
  void overlappingMembershipChangesAreDetected() {
    assertNamed(
        "changes the membership while the change of entry 3 is not committed (dissertation §4.1)",
        Harness.PLAIN,
        new SafetyRules() {
          @Override
          boolean mayChangeMembership(boolean committedInOwnTerm, boolean lastChangeCommitted) {
            return true;
          }
        },
        group -> {
          Host leader = leading(group, disk(3, 3, 1));
          leader.receive(2, new AppendAccepted(4, 2));
          leader.step(new Input.Change(1, new MembershipChange.AddVoter(member(4))));
          leader.step(new Input.Change(2, new MembershipChange.AddVoter(member(5))));
        });
  }

  @Test
  void leaderThatStaysWithoutQuorumContactIsDetected() {
    assertNamed(
        "still leads term 4 after 21 ticks without contact with a quorum (dissertation §6.2)",
        Harness.config(false, true),
        new SafetyRules() {
          @Override
          boolean keepsLeadership(VoteResult contact) {
            return true;
          }
        },
        group -> {
          leading(group, disk(3, 3, 1));
          group.pass(40);
        });
  }

  @Test
  void voteDuringALeaseIsDetected() {
    assertNamed(
        "grants a vote 2 ticks after contact with a leader whose lease lasts 9 (dissertation"
            + " §6.4.1)",
        BY_LEASE,
        new SafetyRules() {
          @Override
          boolean mayConsiderCandidate(boolean leaderActive, boolean transfer) {
            return true;
          }
        },
        group -> {
          Host voter = started(group, disk(3, 3, 1));
          voter.receive(2, new Heartbeat(4, 1, 1));
          group.pass(2);
          voter.receive(3, new VoteRequest(5, at(1, 1), false));
        });
  }

  @Test
  void readUnderAnExpiredLeaseIsDetected() {
    assertNamed(
        "serves a lease read after 720 ms without contact with a quorum" + " (dissertation §6.4.1)",
        BY_LEASE,
        new SafetyRules() {
          @Override
          long leaseEnd(long sentNanos, long leaseNanos) {
            return sentNanos + leaseNanos * 1000 / (1000 - BY_LEASE.clockDriftPerMille());
          }
        },
        group -> {
          Host leader = leading(group, disk(3, 3, 1));
          leader.receive(2, new AppendAccepted(4, 2));
          group.pass(1);
          leader.receive(2, new HeartbeatReply(4, 1, group.nowNanos()));
          group.pass(8);
          leader.step(new Input.Read(1));
        });
  }
}
