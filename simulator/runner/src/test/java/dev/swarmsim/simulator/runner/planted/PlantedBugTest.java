package dev.swarmsim.simulator.runner.planted;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.swarmsim.raft.BrokenMembers;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.machine.raft.RaftMembers;
import dev.swarmsim.simulator.run.BrokenInvariantException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Plants a bug in a rule of Raft and expects the matching check to report it. The same seed without
 * the bug must pass.
 */
class PlantedBugTest {
  private static final long MAX_SEEDS = 200;

  @Test
  @Tag("slow")
  void doubleVoteElectsTwoLeaders() {
    assertCaught(5, BrokenMembers.votingTwice(), "one-leader-per-term");
  }

  @Test
  @Tag("slow")
  void voteForAStaleLogElectsAnIncompleteLeader() {
    assertCaught(5, BrokenMembers.votingForStaleLogs(), "leader-completeness");
  }

  @Test
  void uncheckedAppendCommitsWithoutAMajority() {
    assertCaught(5, BrokenMembers.attachingAnywhere(), "committed-on-majority");
  }

  @Test
  void halfOfTheManagersIsNotAMajority() {
    assertSilent(1, 4, RaftNode::new);

    ChaosPlan half = ChaosPlan.draw(1, 4, QuorumRule.HALF);

    assertEquals("committed-on-majority", broken(half, RaftNode::new, Checks.names()));
  }

  /** The check of acknowledged writes also detects what Raft's own checks detect. */
  @Test
  @Tag("slow")
  void lossOfAcknowledgedWritesIsDetected() {
    assertLost(BrokenMembers.votingForStaleLogs());
  }

  private static void assertLost(RaftMembers members) {
    List<String> alone = List.of("acknowledged-writes-last");
    for (long seed = 1; seed <= MAX_SEEDS; seed++) {
      ChaosPlan plan = ChaosPlan.draw(seed);
      try {
        ChaosRun.play(plan, members, alone);
      } catch (BrokenInvariantException found) {
        assertEquals("acknowledged-writes-last", found.violation().check());
        return;
      } catch (ChaosRun.Stuck | IllegalStateException elsewhere) {
        // Without the other checks such a swarm may get on to states that no code expects.
      }
    }
    throw new AssertionError("none of %d seeds finds it".formatted(MAX_SEEDS));
  }

  private static void assertCaught(int managers, RaftMembers members, String check) {
    for (long seed = 1; seed <= MAX_SEEDS; seed++) {
      try {
        ChaosRun.play(ChaosPlan.draw(seed, managers, QuorumRule.MAJORITY), members, Checks.names());
      } catch (BrokenInvariantException found) {
        if (found.violation().check().equals(check)) {
          assertSilent(seed, managers, RaftNode::new);
          return;
        }
      }
    }
    throw new AssertionError("none of %d seeds breaks %s".formatted(MAX_SEEDS, check));
  }

  private static void assertSilent(long seed, int managers, RaftMembers members) {
    ChaosPlan plan = ChaosPlan.draw(seed, managers, QuorumRule.MAJORITY);
    assertDoesNotThrow(() -> ChaosRun.play(plan, members));
  }

  private static String broken(ChaosPlan plan, RaftMembers members, List<String> checks) {
    return assertThrows(BrokenInvariantException.class, () -> ChaosRun.play(plan, members, checks))
        .violation()
        .check();
  }
}
