package dev.swarmsim.simulator.runner.shrink;

import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;

/** Shrink pass that tries other seeds and keeps the one that fails earliest. */
final class OtherSeeds implements Pass {
  private static final long MIN_GAIN_NANOS = 500_000_000L;

  private final int seeds;

  /**
   * @param seeds the number of seeds to try, starting at 1
   */
  OtherSeeds(int seeds) {
    this.seeds = seeds;
  }

  @Override
  public String name() {
    return "other seeds";
  }

  @Override
  public void improve(CandidateTester tester) {
    ScenarioSpec from = tester.best();
    List<ScenarioSpec> candidates =
        LongStream.rangeClosed(1, seeds)
            .filter(seed -> seed != from.seed())
            .mapToObj(seed -> from.but().seed(seed).build())
            .toList();
    long present = failureNanos(tester.reproduction());
    tester.all(candidates).stream()
        .flatMap(shown -> shown.stream())
        .min(Comparator.comparingLong(OtherSeeds::failureNanos))
        .filter(shown -> failureNanos(shown) + MIN_GAIN_NANOS <= present)
        .ifPresent(shown -> tester.improve(List.of(shown.scenario())));
  }

  private static long failureNanos(CandidateTester.Reproduction shown) {
    return shown.ran().failure().orElseThrow().timeNanos();
  }
}
