package dev.swarmsim.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import dev.swarmsim.testkit.SwarmCampaign;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Shrinks failures whose cause is known. */
class ShrunkCauseTest {
  static LongStream seeds() {
    return LongStream.range(0, 100);
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("seeds")
  void shrinkingKeepsTheCause(long seed) {
    assertEquals(Optional.empty(), objection(KnownFailure.draw(seed)));
  }

  @Test
  void shrinkingKeepsABadRelease() {
    assertEquals(Optional.empty(), objection(KnownFailure.draw(100)));
  }

  static Optional<String> objection(KnownFailure known) {
    ScenarioSpec original =
        SecondOpinion.read(known.text()).orElseThrow(() -> new AssertionError(known.text()));
    assertTrue(passes(known.without(original)), known.text());
    ScenarioSpec shrunk =
        SwarmCampaign.of(original)
            .shrink(original.seed())
            .orElseThrow(() -> new AssertionError("it holds: " + known.text()))
            .scenario();

    String file = ":\n" + ScenarioWriter.write(shrunk);
    if (known.without(shrunk).steps().equals(shrunk.steps())) {
      return Optional.of("the cause is gone" + file);
    } else if (!passes(known.without(shrunk))) {
      return Optional.of("it fails without the cause too" + file);
    } else if (known.losesQuorum() && shrunk.cluster().managers().count() == 1) {
      return Optional.of("it has lost its only manager" + file);
    }
    return Optional.empty();
  }

  /** Without the cause, the run may end before the cluster has reacted to a harmless step. */
  private static boolean passes(ScenarioSpec scenario) {
    return ScenarioRunner.run(scenario, RunOptions.DEFAULT).failure().isEmpty();
  }
}
