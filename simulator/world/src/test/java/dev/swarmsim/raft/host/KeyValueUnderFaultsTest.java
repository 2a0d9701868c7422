package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.RaftConfig.Reads;
import dev.swarmsim.raft.history.Verdict;
import dev.swarmsim.raft.host.SimulatedStore.RuleOverrides;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The library's key-value store, with its own hosts, sessions, log and transport, in a simulated
 * world that breaks. {@code -Dkv.seeds=1000} tries so many seeds instead of a few.
 */
class KeyValueUnderFaultsTest {
  private static final int SEEDS = Integer.getInteger("kv.seeds", 4);
  private static final int SEEDS_FOR_A_BUG = 40;

  @ParameterizedTest
  @EnumSource(Reads.class)
  void historyIsLinearizableUnderAnyFaults(Reads reads) {
    for (long seed = 1; seed <= SEEDS; seed++) {
      var outcome = StoreRun.play(seed, reads, RuleOverrides.NOTHING);

      assertTrue(outcome.verdict().holds(), "seed " + seed + ": " + outcome.verdict());
      assertTrue(outcome.faults() >= 5, "seed " + seed + ": " + outcome);
      assertTrue(outcome.operations() > 300, "seed " + seed + ": " + outcome);
      assertTrue(outcome.afterwards() > 100, "seed " + seed + " goes on: " + outcome);
    }
  }

  @Test
  void sameSeedGivesTheSameRun() {
    var first = StoreRun.play(7, Reads.QUORUM, RuleOverrides.NOTHING);
    var second = StoreRun.play(7, Reads.QUORUM, RuleOverrides.NOTHING);

    assertEquals(first, second);
  }

  @ParameterizedTest
  @EnumSource(
      value = RuleOverrides.class,
      names = {"READS_WITHOUT_QUORUM", "NO_SESSIONS"})
  @Tag("slow")
  void plantedBugsAreFound(RuleOverrides plant) {
    Verdict found = new Verdict.Linearizable(0);
    for (long seed = 1; seed <= SEEDS_FOR_A_BUG && found.holds(); seed++) {
      found = StoreRun.play(seed, Reads.QUORUM, plant).verdict();
    }

    assertInstanceOf(Verdict.Broken.class, found);
  }
}
