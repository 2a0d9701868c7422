package dev.swarmsim.simulator.kube.plugin;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.EtcdSpace;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.check.Unconverged;
import dev.swarmsim.simulator.kube.etcd.EtcdFlags;
import dev.swarmsim.simulator.kube.etcd.EtcdGroup;
import dev.swarmsim.simulator.kube.etcd.EtcdPod;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.run.cluster.LivenessGoal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Kubernetes has converged if a write succeeds through each healed API server, the healed nodes are
 * ready, and nothing is left of {@link Unconverged}.
 */
final class KubeConvergence implements LivenessGoal {

  private static final List<String> CACHING =
      List.of(
          KubeNode.API_SERVER, KubeNode.CONTROLLER_MANAGER, KubeNode.SCHEDULER, KubeNode.KUBELET);

  private final KubeSoftware cluster;
  private final Set<String> writing = new TreeSet<>();
  private final Set<String> written = new TreeSet<>();
  private int attempts;
  private int restartedIn;

  KubeConvergence(KubeSoftware cluster) {
    this.cluster = cluster;
  }

  @Override
  public boolean canConnect(List<String> managers) {
    EtcdGroup shown = cluster.etcd().shown();
    return managers.stream()
        .map(name -> cluster.node(name).etcdPod())
        .allMatch(pod -> pod.isVoterOf(shown) && pod.certificates().areValid() && !leaves(pod));
  }

  /** Returns whether a member's next start forces a new cluster, without its present peers. */
  private static boolean leaves(EtcdPod pod) {
    return pod.started().isEmpty()
        && pod.flags().orElseThrow().isOn(EtcdFlags.FORCE)
        && pod.group().orElseThrow().table().voters().size() > 1;
  }

  /** No cluster recovers from a restore by itself, so this restarts what an operator would. */
  private void restartAfterRestore(List<String> healed) {
    int history = cluster.events().shown().number();
    boolean stale =
        healed.stream()
            .flatMap(name -> cluster.node(name).apiServer().stream())
            .anyMatch(server -> server.isStale() || !server.misledClients().isEmpty());
    if (cluster.events().abandoned().isPresent() && (history != restartedIn || stale)) {
      restartedIn = history;
      writing.clear();
      healed.forEach(name -> cluster.restart(name, CACHING, () -> {}));
    }
  }

  @Override
  public Optional<String> missing(List<String> managers) {
    List<String> names =
        Stream.concat(managers.stream(), cluster.targets().workers().stream()).toList();
    restartAfterRestore(names);
    new EtcdSpace(cluster).heal();
    managers.stream()
        .filter(name -> !written.contains(name) && !writing.contains(name))
        .forEach(this::write);
    if (!written.containsAll(managers)) {
      return Optional.of("no write has succeeded on some API server");
    }
    List<PodHost> healed = names.stream().map(name -> cluster.node(name).host()).toList();
    return new Unconverged(cluster.objects(), healed).first();
  }

  private void write(String node) {
    ApiRequest request =
        ApiRequest.create(
            ApiKind.CONFIG_MAP, ApiKind.CONFIG_MAP.named("kube-system", "alive-" + ++attempts));
    cluster
        .node(node)
        .apiServer()
        .ifPresent(process -> {
          writing.add(node);
          process.serve(server ->
              server.handle(
                  request,
                  result -> {
                    writing.remove(node);
                    if (result.succeeded()) {
                      written.add(node);
                    }
                  }));
        });
  }
}
