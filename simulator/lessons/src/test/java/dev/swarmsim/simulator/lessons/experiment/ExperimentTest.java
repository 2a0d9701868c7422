package dev.swarmsim.simulator.lessons.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExperimentTest {
  private static final long MILLISECOND = 1_000_000;

  @ParameterizedTest
  @ValueSource(longs = 42)
  void equalTimeoutsSplitTheVotesInEveryTerm(long seed) throws ScenarioException {
    List<ExperimentResult.Series> series =
        new ElectionTimeoutExperiment(
                List.of(new TimeoutRange(150, 150), new TimeoutRange(150, 300)), 50)
            .run(swarm(), seed)
            .series();

    assertEquals(50, series.get(0).abandoned());
    // A term lasts one timeout, plus the 12 ms until the rejections restart the timer.
    assertEquals(10_000 / 162.0, series.get(0).meanCount(), 1);
    assertEquals(0, series.get(1).abandoned());
    // Raft paper, §9.3: the smallest possible downtime is half of the minimum timeout.
    assertTrue(series.get(1).percentileNanos(0) > 75 * MILLISECOND);
    assertTrue(series.get(1).percentileNanos(50) < 300 * MILLISECOND);
  }

  @ParameterizedTest
  @ValueSource(longs = 42)
  void commitTakesTwoWritesAndARoundTrip(long seed) throws ScenarioException {
    List<ExperimentResult.Series> series =
        new CommitTimeExperiment(List.of(1, 3, 5), 5).run(swarm(), seed).series();

    assertEquals(
        List.of(2.0, 14.0, 14.0),
        series.stream().map(one -> one.meanNanos() / MILLISECOND).toList());
    assertEquals(2 * series.get(1).meanCount(), series.get(2).meanCount(), 1);
  }

  @Test
  void rankingNamesTheSettingsThatNoiseCannotSeparate() {
    var result =
        new ExperimentResult(
            "",
            "",
            List.of(
                new ExperimentResult.Series("a", List.of(1L, 2L, 3L), 0),
                new ExperimentResult.Series("b", List.of(80L, 90L, 100L), 0),
                new ExperimentResult.Series("c", List.of(81L, 91L, 101L), 0)));

    assertEquals("Fastest: a. Slowest: b, c (no measurable difference).", result.ranking());
  }

  private static ScenarioSpec swarm() throws ScenarioException {
    return ScenarioRunner.reader()
        .read(
            "x",
            "{scenario: 1, name: x, cluster: {managers: 1}, network: {delay: 5ms}, disk: {sync:"
                + " 2ms}}");
  }
}
