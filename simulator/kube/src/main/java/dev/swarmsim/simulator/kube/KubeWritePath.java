package dev.swarmsim.simulator.kube;

import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.kube.plane.ApiServerProcess;
import dev.swarmsim.simulator.kube.plane.StoreHistory;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.net.PacketFilters;
import dev.swarmsim.simulator.run.quorum.RaftGroupTable.Standing;
import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.run.reason.WritePath;
import java.util.List;
import java.util.Optional;

/** The way of a write in Kubernetes: through an API server and the etcd member of its machine. */
record KubeWritePath(KubeSoftware cluster) implements WritePath {
  @Override
  public Infrastructure infrastructure() {
    return cluster.infrastructure();
  }

  @Override
  public List<String> managers() {
    return cluster.etcdMachines().stream().filter(name -> !cluster.etcd().isStray(name)).toList();
  }

  @Override
  public List<String> liveMembers() {
    return cluster.liveMembers();
  }

  @Override
  public long group(String node) {
    return cluster.node(node).etcd().orElseThrow().group().history().number();
  }

  @Override
  public Standing standing(String node) {
    if (cluster.etcd().isStray(node)) {
      return Standing.UNUSED;
    }
    return cluster.etcd().isOutsider(node) ? Standing.OUTSIDER : Standing.REGULAR;
  }

  @Override
  public RaftNode member(String node) {
    return cluster.node(node).etcd().orElseThrow().raft();
  }

  @Override
  public boolean connected(String one, String other) {
    return cluster.connected(one, other);
  }

  @Override
  public long timeoutNanos() {
    return cluster
        .facts()
        .leader()
        .map(leader -> cluster.node(leader).storeTimeoutNanos())
        .orElse(Long.MAX_VALUE);
  }

  @Override
  public boolean leads(String node) {
    return member(node).role() == Effect.Role.LEADER;
  }

  @Override
  public boolean leaderSendsFirst() {
    return true;
  }

  @Override
  public Optional<FactReason> rejection() {
    return new EtcdSpace(cluster).rejectsWrites()
        ? Optional.of(FactReason.Kind.NO_SPACE.of())
        : Optional.empty();
  }

  @Override
  public boolean serves(String node, String leader) {
    // A restarted process takes a few seconds until it listens.
    return cluster.node(node).isLive(KubeNode.API_SERVER)
        && cluster.node(node).apiServer().filter(server -> !server.forbidsAdmin()).isPresent()
        && hasDefaultNamespace(node)
        && cluster.reachesApi(PacketFilters.OUTSIDE, node)
        && cluster.node(node).etcdPod().certificates().areValid();
  }

  /** In an etcd that began empty, that is missing until an API server starts. */
  private boolean hasDefaultNamespace(String node) {
    StoreHistory history = cluster.node(node).etcd().orElseThrow().group().history();
    return !history.beganEmpty()
        || history.committed().objects().find(ApiKind.NAMESPACE, "", "default").isPresent();
  }

  @Override
  public boolean timedOut(String node, String leader) {
    // The leader's own server has the shortest way, so the others can expect no better.
    return timedOut(node) || (serves(leader, leader) && timedOut(leader));
  }

  private boolean timedOut(String node) {
    return cluster.node(node).apiServer().filter(ApiServerProcess::hasTimedOut).isPresent();
  }
}
