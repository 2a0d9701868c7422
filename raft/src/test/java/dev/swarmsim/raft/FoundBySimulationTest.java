package dev.swarmsim.raft;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Regression tests for bugs that the simulation found. */
class FoundBySimulationTest {
  /**
   * A leader whose own removal or demotion was not committed had the longest log and started no
   * election, so no member could be elected (dissertation §4.2.2).
   */
  @ParameterizedTest
  @ValueSource(longs = {96, 114, 202, 237, 243})
  void memberWithAnUncommittedRemovalStillStartsElections(long seed) {
    assertDoesNotThrow(() -> new SimGroup(seed, Profile.churn(), RuleOverrides.NONE).run());
  }

  /** The reply to a heartbeat from a leader's earlier term confirmed a read in its later term. */
  @Test
  void reelectedLeaderServesNoStaleRead() {
    assertDoesNotThrow(() -> new SimGroup(34, Profile.lateReads(), RuleOverrides.NONE).run());
  }
}
