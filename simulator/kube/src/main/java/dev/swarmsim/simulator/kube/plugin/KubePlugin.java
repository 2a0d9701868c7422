package dev.swarmsim.simulator.kube.plugin;

import dev.swarmsim.simulator.kube.check.KubeRule;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.tools.ToolClient;
import dev.swarmsim.simulator.kubectl.KubectlCli;
import dev.swarmsim.simulator.run.cluster.ClusterSetup;
import dev.swarmsim.simulator.run.cluster.OrchestratorPlugin;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Kubernetes. */
public final class KubePlugin implements OrchestratorPlugin {
  @Override
  public OrchestratorProfile profile() {
    return OrchestratorProfile.KUBERNETES;
  }

  @Override
  public List<ScenarioCatalogue.Entry> checks() {
    return Stream.concat(
            OrchestratorPlugin.super.checks().stream(),
            Stream.of(KubeRule.values())
                .map(rule -> new ScenarioCatalogue.Entry(rule.checkName(), rule.about())))
        .toList();
  }

  @Override
  public Optional<String> validate(String line) {
    String[] words = line.split(" ", 2);
    return ScenarioCatalogue.isTool(words[0]) && words.length == 2
        ? ToolClient.validate(words[0], words[1])
        : KubectlCli.validate(line);
  }

  @Override
  public Optional<ImportedCluster> imported(String text) {
    return Optional.of(ClusterFile.parse(text));
  }

  @Override
  public KubeCluster create(ClusterSetup setup) {
    return new KubeCluster(setup);
  }
}
