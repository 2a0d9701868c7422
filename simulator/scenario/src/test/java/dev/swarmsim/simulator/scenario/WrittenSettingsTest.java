package dev.swarmsim.simulator.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a file says about waiting steps and untested expectations is kept. */
class WrittenSettingsTest {
  private static ScenarioSpec read(String text) throws ScenarioException {
    return ScenarioReader.ofSyntax(OrchestratorProfile.SWARM).read("test", text);
  }

  private static ScenarioSpec withSteps(String firstId, String rest) throws ScenarioException {
    return read(
        """
        scenario: 1
        name: test
        cluster: {managers: 1, workers: 1}
        steps:
          - {at: 30s, %s shutdown: w1}
          - {when: node(w1) == down, id: back, restart: w1}
        %s
        """
            .formatted(firstId, rest));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          expect: {always: [{from: loss, to: back, that: writable}]}                      | from: loss, to: back
          expect: {settles: [{after: back, within: 5s, that: writable}]}                  | after: back
          expect: {at: [{time: 30s, that: writable, may-be-untested: true}]}              | may-be-untested: true
          liveness: {heal: 1m, converge-within: 1m, may-be-untested: true}                | 1m, may-be-untested: true}
          random: {from: [pause], during: 1s..9s, may-be-untested: true}                  | 9s, may-be-untested: true}
          '  - {when: leaders > 1, crash: m1, may-be-untested: true}'                     | m1, may-be-untested: true}
          ends: 40s                                                                       | ends: 40s
          """)
  void writtenFileKeepsThem(String rest, String written) throws ScenarioException {
    String text = ScenarioWriter.write(withSteps("id: loss,", rest));

    assertTrue(text.contains(written), text);
    assertEquals(text, ScenarioWriter.write(read(text)));
  }
}
