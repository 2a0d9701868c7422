package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.scenario.Orchestrator;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioParser;
import java.util.Optional;

/** The table of orchestrators. */
public final class Orchestrators {
  private Orchestrators() {}

  /** Returns a parser that validates check names, commands and their flags. */
  public static ScenarioParser parser() {
    return ScenarioRunner.reader().parser();
  }

  /** Returns the orchestrator that a person means by a word, such as {@code k8s}. */
  public static Optional<OrchestratorProfile> named(String word) {
    return Orchestrator.named(word).map(Orchestrator::toProfile);
  }
}
