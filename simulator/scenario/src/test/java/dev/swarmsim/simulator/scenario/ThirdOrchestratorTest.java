package dev.swarmsim.simulator.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An orchestrator that is not built in, known only by its profile. */
final class ThirdOrchestratorTest {
  private static final OrchestratorProfile STORE =
      OrchestratorProfile.builder("store", "Store", "storectl").build();

  private static final String TEXT =
      """
      scenario: 1
      name: third
      cluster: {orchestrator: store, managers: 3}
      steps:
        - {at: 10s, on: m2, storectl: put a 1, shows: ok, lacks: error, exit: 0, as: REPLY}
        - {at: 20s, storectl: get b, refused: no such key}
      """;

  private final ScenarioReader reader = ScenarioReader.ofSyntax(STORE);

  @Test
  void stepOfItsClientIsRead() throws ScenarioException {
    assertEquals(
        List.of(
            new Action.Command(
                "storectl",
                new Target.Node("m2"),
                "put a 1",
                List.of("ok"),
                List.of("error"),
                Optional.empty(),
                Optional.of(0),
                Optional.of("REPLY")),
            new Action.Command(
                "storectl",
                Target.Group.A_LIVE_MANAGER,
                "get b",
                List.of(),
                List.of(),
                Optional.of("no such key"),
                Optional.empty(),
                Optional.empty())),
        actions(reader.read("third.yml", TEXT)));
  }

  @Test
  void stepOfItsClientIsWrittenBack() throws ScenarioException {
    ScenarioSpec read = reader.read("third.yml", TEXT);

    ScenarioSpec again = reader.read("again.yml", ScenarioWriter.write(read));

    assertEquals(STORE, again.cluster().orchestrator());
    assertEquals(actions(read), actions(again));
  }

  @Test
  void itsClientIsUnknownToAnotherOrchestrator() {
    var error =
        assertThrows(
            ScenarioException.class,
            () -> ScenarioTexts.read(ScenarioTexts.withSteps("{at: 1s, storectl: get b}")));

    assertTrue(error.problems().getFirst().message().contains("\"storectl\""), error.getMessage());
  }

  private static List<Action> actions(ScenarioSpec scenario) {
    return scenario.steps().stream().map(Step::action).toList();
  }
}
