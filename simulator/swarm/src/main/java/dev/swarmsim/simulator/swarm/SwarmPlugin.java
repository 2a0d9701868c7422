package dev.swarmsim.simulator.swarm;

import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.run.cluster.ClusterSetup;
import dev.swarmsim.simulator.run.cluster.OrchestratorPlugin;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import java.util.List;
import java.util.Optional;

/** Docker Swarm. */
public final class SwarmPlugin implements OrchestratorPlugin {
  @Override
  public OrchestratorProfile profile() {
    return OrchestratorProfile.SWARM;
  }

  @Override
  public List<ScenarioCatalogue.Entry> checks() {
    return Checks.available().stream()
        .map(kind -> new ScenarioCatalogue.Entry(kind.name(), kind.about()))
        .toList();
  }

  @Override
  public Optional<String> validate(String line) {
    try {
      return DockerCli.validate(DockerCommandLine.parse(line));
    } catch (IllegalArgumentException unparsable) {
      return Optional.of(unparsable.getMessage());
    }
  }

  @Override
  public SwarmCluster create(ClusterSetup setup) {
    return new SwarmCluster(setup);
  }
}
