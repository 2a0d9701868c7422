package dev.swarmsim.cli.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Days are shown as days, and stored signatures still match. */
final class DaysInOutputTest {
  @Test
  void checkNamesAndTheClockKeepDays() throws ScenarioException {
    String text =
        """
        scenario: 1
        name: days
        cluster: {managers: 1}
        steps: [{at: 10s, skip: 2d}]
        expect: {at: [{time: 2d3m, that: not writable}]}
        """;
    RunResult result =
        ScenarioRunner.run(ScenarioRunner.reader().read("days.yaml", text), RunOptions.DEFAULT);

    Failure failure = result.failure().orElseThrow();
    assertEquals("at 2d3m: not writable", failure.check());
    assertEquals("2d 0:03:00.000", VirtualTimes.clock(failure.timeNanos()));
    assertTrue(result.checks().stream().anyMatch(check -> check.name().equals("at 10s: skip 2d")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          at 101d3m: writable | at TIME: writable
          at 101d3m10s: writable | at ID: writable
          within 1d of 2d500ms: time > 3d | within TIME of TIME: time > #d
          at 1d: skip 90d | at TIME: skip TIME
          when time > 1d: clock of m1 jumps by -2d | when time > #d: clock of NODE jumps by -TIME
          at 1s: explain web: 2d 0:03:00.000 | at TIME: explain web: #:#:#
          """)
  void signatureIsTheOneThatHoursGave(String check, String stored) {
    assertEquals(stored, Failure.of(check, 0, "").signature());
  }
}
