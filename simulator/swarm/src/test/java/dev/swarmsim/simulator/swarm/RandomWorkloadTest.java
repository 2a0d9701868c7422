package dev.swarmsim.simulator.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Random docker commands and faults on whole worlds. {@code -Dswarmsim.seeds=10000} runs more seeds
 * than the build, and {@code -Dswarmsim.first-seed=N} starts at another one.
 */
@Tag("slow")
class RandomWorkloadTest {
  private static final int SEEDS = Integer.getInteger("swarmsim.seeds", 30);
  private static final long FIRST_SEED = Long.getLong("swarmsim.first-seed", 1);
  private static final int MAX_REPORTED_FAILURES = 5;

  @Test
  void afterHealingEachServiceConvergesOrTheExplanationSaysWhyNot(TestReporter reporter) {
    var failures = new ArrayList<String>();
    long started = System.nanoTime();
    for (long seed = FIRST_SEED;
        seed < FIRST_SEED + SEEDS && failures.size() < MAX_REPORTED_FAILURES;
        seed++) {
      var workload = new RandomWorkload(seed);
      List<String> bad;
      try {
        workload.happen();
        bad = new Convergence(workload.stage()).unexplained();
      } catch (RuntimeException failure) {
        bad = List.of(failure.toString());
      }
      if (!bad.isEmpty()) {
        failures.add(
            "seed %d%n%s%n  %s"
                .formatted(seed, String.join("\n", bad), String.join("\n  ", workload.log())));
      }
    }
    reporter.publishEntry(
        "unrest", "%d seeds, %.1f s".formatted(SEEDS, (System.nanoTime() - started) / 1e9));
    assertEquals("", String.join("\n", failures));
  }
}
