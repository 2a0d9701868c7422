package dev.swarmsim.server.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The live page shows each expectation of a played scenario in its present state. */
class LiveTaskTest {
  @ParameterizedTest
  @CsvSource({
    "writable, 15, open",
    "writable, 25, met",
    "not writable, 25, lost",
    "answers(8080) <= 3, 25, untested"
  })
  void expectationIsOpenUntilItsSpanEnds(String condition, int seconds, String state)
      throws ScenarioException {
    ScenarioSpec scenario =
        ScenarioRunner.reader()
            .read(
                "played",
                """
                scenario: 1
                name: played
                cluster: {managers: 1}
                expect: {always: [{from: 10s, to: 20s, that: %s}]}
                """
                    .formatted(condition));
    WorldStage stage = WorldStage.open(scenario, RunOptions.DEFAULT, 0);
    var task = new LiveTask(stage);

    stage.runTo(TimeUnit.SECONDS.toNanos(seconds));

    var goals = (List<?>) task.json().get("goals");
    assertEquals(state, ((Map<?, ?>) goals.getFirst()).get("state"));
  }
}
