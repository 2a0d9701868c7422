package dev.swarmsim.simulator.scenario.write;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.scenario.CheckNames;
import dev.swarmsim.simulator.scenario.Dialect;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.RandomScenarios;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

final class ScenarioWriterProperties {
  private static final ScenarioReader READER =
      ScenarioReader.of(
          new Dialect(CheckNames.SOME, _ -> Optional.empty()),
          OrchestratorProfile.SWARM,
          OrchestratorProfile.KUBERNETES);

  @Property(tries = 1_000, seed = "20260102")
  @Tag("slow")
  void manyScenariosRoundTrip(@ForAll long seed) throws ScenarioException {
    everyScenarioRoundTrips(seed);
  }

  @Property(tries = 100, seed = "20260102")
  void everyScenarioRoundTrips(@ForAll long seed) throws ScenarioException {
    ScenarioSpec scenario = new RandomScenarios(seed).scenario();

    String written = ScenarioWriter.write(scenario);

    assertEquals(scenario, WithoutPositions.of(READER.read("written.yaml", written)), written);
  }
}
