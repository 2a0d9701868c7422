package dev.swarmsim.testkit.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A member's disk is emptied, and it starts as usual. {@code -Dgroup.seeds=1000} tries more seeds
 * in each slow case, from {@code -Dgroup.first-seed}.
 */
class DiskLossTest {
  private static final long FIRST_SEED = Long.getLong("group.first-seed", 1);
  private static final int SEEDS = Integer.getInteger("group.seeds", 100);

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 5})
  @Tag("slow")
  void noAcknowledgedCommandIsLostAndTheGroupRecovers(int size) {
    for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      var group =
          seed % 2 == 0
              ? group(size)
              : group(size)
                  .operations(
                      GroupOperation.EMPTY_DISK,
                      GroupOperation.CHANGE_MEMBERS,
                      GroupOperation.REPLACE_MEMBER);
      var _ = log(group, seed);
    }
  }

  @Test
  void oneOfThreeStopsAndIsReplacedWithoutForce() {
    List<String> logs = logsAfterTheFounding(group(3));

    assertFalse(logs.isEmpty());
    for (String log : logs) {
      assertTrue(log.contains("has lost its log") && log.contains("member 4 replaces it"), log);
      assertFalse(log.contains("is forced"), log);
    }
  }

  @Test
  void oneOfTwoTakesTheQuorumSoANewClusterIsForced() {
    List<String> logs = logsAfterTheFounding(group(2));

    assertFalse(logs.isEmpty());
    logs.forEach(log -> assertTrue(log.contains("a new cluster is forced"), log));
  }

  @Test
  void diskIsEmptiedDuringSomeFoundings() {
    long[] seeds = LongStream.rangeClosed(1, 20).filter(seed -> founds(group(3), seed)).toArray();

    assertTrue(seeds.length > 0);
    for (long seed : seeds) {
      assertTrue(group(3).plan(seed).timeline().contains("at the founding EMPTY_DISK"));
      var _ = log(group(3), seed);
    }
  }

  private static SimulatedGroup<Sum> group(int size) {
    return SimulatedGroup.of(size, Sum::new)
        .commandsPerRun(40)
        .operations(GroupOperation.EMPTY_DISK);
  }

  private static boolean founds(SimulatedGroup<Sum> group, long seed) {
    return group.plan(seed).operations().getFirst().duringFounding();
  }

  private static List<String> logsAfterTheFounding(SimulatedGroup<Sum> group) {
    return LongStream.rangeClosed(1, 6)
        .filter(seed -> !founds(group, seed))
        .mapToObj(seed -> log(group, seed))
        .toList();
  }

  /** Plays a seed, which must pass all checks. */
  private static String log(SimulatedGroup<Sum> group, long seed) {
    try (var running = new RunningGroup<>(group.setup(seed), seed)) {
      assertEquals(Optional.empty(), running.play(group.plan(seed)), "seed " + seed);
      return String.join("\n", running.log());
    }
  }
}
