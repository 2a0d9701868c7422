package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.expression.Vocabulary;
import java.util.List;
import java.util.Optional;

/** Creates the {@link Vocabulary} of a cluster. */
public final class Vocabularies {
  private Vocabularies() {}

  /** Returns the names of a cluster in which any service may exist. */
  public static Vocabulary of(ClusterLayout cluster) {
    return of(cluster, Optional.empty());
  }

  static Vocabulary of(ClusterLayout cluster, Optional<List<String>> services) {
    return new Vocabulary(
        cluster.names(),
        services,
        cluster.orchestrator().refusal(Capability.NAMESPACES, "a name with a slash"));
  }

  /** Returns the names that the expectations of a scenario with these steps may use. */
  public static Vocabulary of(ScenarioSpec scenario) {
    return of(
        scenario.cluster(),
        ScenarioReader.mentionedServices(Optional.of(scenario.cluster()), scenario.steps()));
  }
}
