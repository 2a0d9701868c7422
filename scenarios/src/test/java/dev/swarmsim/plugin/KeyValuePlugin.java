package dev.swarmsim.plugin;

import dev.swarmsim.simulator.run.cluster.ClusterSetup;
import dev.swarmsim.simulator.run.cluster.OrchestratorPlugin;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The Raft library's key-value store as a third orchestrator. {@code META-INF/services} names it.
 */
public final class KeyValuePlugin implements OrchestratorPlugin {
  static final OrchestratorProfile PROFILE =
      OrchestratorProfile.builder("kv", "key-value store", "kv")
          .randomCommands(
              Map.of("put", List.of("put k{0..3} v{0..9}"), "get", List.of("get k{0..3}")))
          .build();

  @Override
  public OrchestratorProfile profile() {
    return PROFILE;
  }

  @Override
  public Optional<String> validate(String line) {
    return Optional.of("the commands are get KEY and put KEY VALUE")
        .filter(_ -> !line.matches("get \\S+|put \\S+ .+"));
  }

  @Override
  public SimCluster create(ClusterSetup setup) {
    return new KeyValueCluster(setup);
  }
}
