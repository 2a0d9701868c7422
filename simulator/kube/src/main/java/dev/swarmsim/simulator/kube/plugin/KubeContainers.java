package dev.swarmsim.simulator.kube.plugin;

import dev.swarmsim.simulator.container.Route;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.kube.node.PodNetwork;
import dev.swarmsim.simulator.run.cluster.ClusterContainers;
import dev.swarmsim.simulator.run.cluster.RequestOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The Engines below the kubelets, and the traffic of pods. */
record KubeContainers(KubeSoftware cluster) implements ClusterContainers {
  @Override
  public Optional<Engine> engine(String node) {
    return cluster
        .infrastructure()
        .machine(node)
        .process(KubeNode.ENGINE)
        .filter(process -> !process.paused())
        .flatMap(_ -> cluster.node(node).engine());
  }

  @Override
  public boolean runsEngine(String node) {
    return cluster.node(node).engine().isPresent();
  }

  @Override
  public RequestOutcome request(String node, String protocol, int port) {
    if (!protocol.equals("tcp")) {
      return RequestOutcome.silent("only TCP is simulated on Kubernetes");
    }
    return switch (cluster.network().visit(cluster.node(node).host(), port)) {
      case Route.Open open ->
          RequestOutcome.servedBy(
              PodNetwork.podName(open.container().container().orElseThrow()), open.node());
      case Route.Silent(var why) -> RequestOutcome.silent(why);
      default -> RequestOutcome.REFUSED;
    };
  }

  @Override
  public List<String> resolve(String node, String from, String name) {
    PodHost.Sandbox pod =
        cluster.pods(from).stream()
            .filter(one -> one.host().name().equals(node))
            .findFirst()
            .orElseThrow(() ->
                new IllegalArgumentException("no pod of %s runs on %s".formatted(from, node)));
    return pod.host().routes().lookUp(name, pod.pod().namespace());
  }

  @Override
  public List<String> running(String node) {
    var keys = new ArrayList<String>();
    for (PodHost.Sandbox pod : cluster.node(node).host().sandboxes()) {
      pod.running()
          .forEach(one -> keys.add(one.container().id() + "@" + one.container().startedAtNanos()));
    }
    return keys;
  }
}
