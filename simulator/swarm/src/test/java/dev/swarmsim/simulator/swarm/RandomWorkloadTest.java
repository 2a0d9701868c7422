package dev.swarmsim.simulator.swarm;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random docker commands and faults on whole worlds. {@code -Dswarmsim.seeds=10000} runs more seeds
 * than the build, and {@code -Dswarmsim.first-seed=N} starts at another one.
 */
@Tag("slow")
class RandomWorkloadTest {
  private static final int SEEDS = Integer.getInteger("swarmsim.seeds", 30);
  private static final long FIRST_SEED = Long.getLong("swarmsim.first-seed", 1);

  static LongStream seeds() {
    return LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void afterHealingEachServiceConvergesOrTheExplanationSaysWhyNot(long seed) {
    var workload = new RandomWorkload(seed);
    Supplier<String> log = () -> "seed " + seed + "\n  " + String.join("\n  ", workload.log());

    assertDoesNotThrow(workload::happen, log);

    assertEquals(List.of(), new Convergence(workload.stage()).unexplained(), log);
  }
}
