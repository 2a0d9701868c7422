package dev.swarmsim.simulator.runner.planted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.RaftNode;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random faults under many seeds. {@code -Dswarmsim.seeds=10000} runs more seeds than the build,
 * and {@code -Dswarmsim.first-seed=N} starts at another one.
 */
class ChaosTest {
  private static final int SEEDS = Integer.getInteger("swarmsim.seeds", 200);
  private static final int QUICK_SEEDS = 10;
  private static final long FIRST_SEED = Long.getLong("swarmsim.first-seed", 1);

  static LongStream seeds() {
    return LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS);
  }

  @Test
  void checksHoldUnderFaultsAndTheSwarmRecovers() {
    seeds().limit(QUICK_SEEDS).forEach(this::checksHoldForManySeeds);
  }

  @Tag("slow")
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void checksHoldForManySeeds(long seed) {
    ChaosPlan plan = ChaosPlan.draw(seed);
    try {
      ChaosRun.play(plan, RaftNode::new);
    } catch (RuntimeException failure) {
      throw new AssertionError(describe(plan, failure), failure);
    }
  }

  @Test
  void seedGivesTheSameTraceAgain() {
    for (long seed : List.of(10L, 11L)) {
      ChaosRun.Outcome first = ChaosRun.play(ChaosPlan.draw(seed), RaftNode::new);
      ChaosRun.Outcome second = ChaosRun.play(ChaosPlan.draw(seed), RaftNode::new);

      assertEquals(first, second);
      assertTrue(first.virtualNanos() > Duration.ofSeconds(5).toNanos());
    }
  }

  private static String describe(ChaosPlan plan, RuntimeException failure) {
    Throwable cause = failure.getCause() == null ? failure : failure.getCause();
    StackTraceElement[] stack = cause.getStackTrace();
    return "%s%n  caused by %s%n  at %s%n%s%n  repeat with: scripts/test simulator/runner ChaosTest -Dswarmsim.seeds=1 -Dswarmsim.first-seed=%d"
        .formatted(
            failure.getMessage(),
            cause,
            stack.length == 0 ? "?" : stack[0],
            plan.describe(),
            plan.seed());
  }
}
