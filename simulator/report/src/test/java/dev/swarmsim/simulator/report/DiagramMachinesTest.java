package dev.swarmsim.simulator.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class DiagramMachinesTest {
  private static final String FAULTS =
      """
        - {at: 30s, crash: w1, for: 10s}
        - {at: 32s, pause: w2, for: 10s}
        - {at: 34s, partition: [[m1, m2], [m3]], for: 10s}
      """;

  /** Above 500 machines, only those that changed are read. */
  @ParameterizedTest
  @ValueSource(ints = {3, 520})
  void faultsAndTheirEndsAreDrawn(int workers) {
    ScenarioSpec scenario = RecordedRun.scenario("managers: 3, workers: " + workers, FAULTS);
    var stage = new DiagramRecorder(0, Long.MAX_VALUE / 4, 0);

    var _ = ScenarioRunner.run(scenario, RunOptions.DEFAULT.watchedBy(stage));

    assertEquals(List.of("up", "off", "up"), values(stage, "machine", "w1"));
    assertEquals(List.of("up", "paused", "up"), values(stage, "machine", "w2"));
    assertEquals(List.of("up"), values(stage, "machine", "w3"));
    assertEquals(Arrays.asList(List.of("m1", "m2"), null), values(stage, "cut", "m3"));
  }

  /** Returns the values of a row from the time at which the machines are on. */
  private static List<Object> values(DiagramRecorder stage, String kind, String key) {
    var values = new ArrayList<Object>();
    for (Object each : (List<?>) ((Map<?, ?>) Json.parse(stage.json())).get("rows")) {
      List<?> row = (List<?>) each;
      if (row.get(1).equals(kind) && row.get(2).equals(key)) {
        values.add(row.get(3));
      }
    }
    return values.stream().dropWhile("off"::equals).toList();
  }
}
