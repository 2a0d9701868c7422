package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.container.Route;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.kube.node.PodNetwork;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.world.Answer;
import java.util.List;

/** The queries of steps on Kubernetes. */
record KubeQueries(KubeSoftware cluster) implements QuerySteps.Cluster {

  @Override
  public Answer request(String node, String protocol, int port) {
    if (!protocol.equals("tcp")) {
      return new Answer.Silent("only TCP is simulated on Kubernetes");
    }
    return switch (cluster.network().visit(cluster.node(node).host(), port)) {
      case Route.Open open -> {
        Container container = open.container().container().orElseThrow();
        yield new Answer.Served(
            PodNetwork.podName(container),
            open.node(),
            container.task().getSpec().getContainer().getImage());
      }
      case Route.Silent(var why) -> new Answer.Silent(why);
      default -> new Answer.Refused();
    };
  }

  @Override
  public List<String> resolve(String node, String from, String name) {
    PodHost.Sandbox pod =
        cluster.pods(from).stream()
            .filter(one -> one.host().name().equals(node))
            .findFirst()
            .orElseThrow(
                () ->
                    new IllegalArgumentException("no pod of %s runs on %s".formatted(from, node)));
    return pod.host().routes().lookUp(name, pod.pod().namespace());
  }

  @Override
  public void shuffle(int number) {
    cluster.infrastructure().streams().reroll(number);
  }

  @Override
  public String whyNoSkip() {
    return OrchestratorProfile.KUBERNETES.refusal(Capability.QUIET_TIME, "\"skip\"").orElseThrow();
  }
}
