package dev.swarmsim.simulator.kube;

import dev.swarmsim.kubernetes.etcd.EtcdPeer;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.scheduler.model.NodeSpec.Role;
import dev.swarmsim.simulator.cluster.KeptFacts;
import dev.swarmsim.simulator.container.Route;
import dev.swarmsim.simulator.kube.etcd.EtcdGroups;
import dev.swarmsim.simulator.kube.etcd.EtcdMember;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.scenario.ClusterFacts;
import dev.swarmsim.simulator.scenario.expression.WorkloadName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a scenario's conditions and targets mean in Kubernetes. The leader is etcd's, and a service
 * is a workload.
 */
final class KubeFacts extends KeptFacts {

  private final KubeSoftware cluster;
  private final Infrastructure infrastructure;

  KubeFacts(KubeSoftware cluster, Infrastructure infrastructure) {
    super(infrastructure.changes());
    this.cluster = cluster;
    this.infrastructure = infrastructure;
  }

  /** Returns the targets, with the leader of one program. */
  ClusterFacts targets(String program) {
    return new ClusterFacts() {
      @Override
      public List<String> nodes() {
        return infrastructure.names();
      }

      @Override
      public List<String> managers() {
        return cluster.controlPlanes();
      }

      @Override
      public List<String> workers() {
        return cluster.withRole(KubeNode.Role.WORKER);
      }

      @Override
      public boolean up(String node) {
        return KubeFacts.this.up(node);
      }

      @Override
      public Optional<String> leader() {
        return cluster.leaderOf(program);
      }

      @Override
      public Optional<String> nodeOf(String task) {
        return cluster.pods(task).stream().map(pod -> pod.host().name()).findFirst();
      }

      @Override
      public Map<String, String> labels(String node) {
        return infrastructure.machine(node).plan().labels();
      }
    };
  }

  private PodHost host(String name) {
    return cluster.node(cluster.machineName(name)).host();
  }

  private Stream<String> names(Optional<String> node) {
    return node.map(Stream::of).orElseGet(infrastructure.names()::stream);
  }

  private RaftNode raft(String name) {
    return cluster.node(name).etcd().orElseThrow().raft();
  }

  private Stream<String> withRole(Effect.Role role) {
    return cluster.liveMembers().stream().filter(name -> raft(name).role() == role);
  }

  /** Returns the running voters of the group that the cluster shows. */
  private List<String> liveVoters() {
    EtcdGroups etcd = cluster.etcd();
    List<EtcdPeer> voters = etcd.shown().table().voters();
    return cluster.liveMembers().stream()
        .map(name -> cluster.node(name).etcd().orElseThrow())
        .filter(
            member ->
                voters.stream().anyMatch(voter -> voter.number() == member.raft().id().value()))
        .map(EtcdMember::machine)
        .toList();
  }

  private Stream<Tree> pods(String workload) {
    cluster.ambiguousNames().checkCondition(workload);
    return cluster.objects().all(ApiKind.POD).stream()
        .filter(pod -> Pods.isActive(pod) && PodHost.belongs(pod, workload));
  }

  @Override
  public long timeNanos() {
    return infrastructure.nowNanos();
  }

  @Override
  public Optional<String> leader() {
    EtcdGroups etcd = cluster.etcd();
    return etcd.leaderOf(etcd.shown())
        .map(EtcdMember::machine)
        .or(() -> withRole(Effect.Role.LEADER).findFirst());
  }

  @Override
  public int leaders() {
    return (int) withRole(Effect.Role.LEADER).count();
  }

  @Override
  public int candidates() {
    return (int) withRole(Effect.Role.CANDIDATE).count();
  }

  @Override
  public long term() {
    return cluster.liveMembers().stream().mapToLong(name -> raft(name).term()).max().orElse(0);
  }

  @Override
  public int managers() {
    return cluster.etcd().shown().table().voters().size();
  }

  @Override
  public int workers() {
    return cluster.withRole(KubeNode.Role.WORKER).size();
  }

  @Override
  public int managersUp() {
    return liveVoters().size();
  }

  @Override
  public int workersUp() {
    return (int) cluster.withRole(KubeNode.Role.WORKER).stream().filter(this::up).count();
  }

  @Override
  public boolean up(String node) {
    return host(node).machine().up();
  }

  @Override
  public int managersReachable() {
    List<String> voters = liveVoters();
    return voters.stream()
        .mapToInt(
            one ->
                (int)
                    voters.stream()
                        .filter(other -> one.equals(other) || cluster.connected(one, other))
                        .count())
        .max()
        .orElse(0);
  }

  @Override
  public int quorum(int voters) {
    return cluster.quorum(voters);
  }

  @Override
  public boolean writable() {
    return cluster.writeObstacle().isEmpty();
  }

  @Override
  public int running(Optional<String> service, Optional<String> node) {
    service.ifPresent(cluster.ambiguousNames()::checkCondition);
    return (int)
        names(node)
            .flatMap(name -> host(name).sandboxes().stream())
            .filter(one -> PodHost.belongs(one.pod(), service.orElse("")) && one.runs())
            .count();
  }

  @Override
  public int replicas(String service) {
    cluster.ambiguousNames().checkCondition(service);
    WorkloadName given = WorkloadName.of(service);
    return Stream.of(
            ApiKind.DEPLOYMENT,
            ApiKind.REPLICA_SET,
            ApiKind.REPLICATION_CONTROLLER,
            ApiKind.STATEFUL_SET,
            ApiKind.DAEMON_SET)
        .flatMap(kind -> cluster.objects().all(kind).stream())
        .filter(one -> one.name().equals(given.name()) && given.appliesTo(one.namespace()))
        .mapToInt(one -> one.count("spec.replicas") + one.count("status.desiredNumberScheduled"))
        .sum();
  }

  @Override
  public int pending(String service) {
    return (int) pods(service).filter(pod -> Pods.node(pod).isEmpty()).count();
  }

  @Override
  public int unserved(String service) {
    return (int)
        pods(service).filter(pod -> !Pods.node(pod).isEmpty() && !pod.has("status.podIP")).count();
  }

  @Override
  public int answers(int port, Optional<String> node) {
    return (int)
        names(node)
            .map(this::host)
            .filter(
                host ->
                    cluster.network().fromOutside(host, port).stream()
                        .allMatch(Route.Open.class::isInstance))
            .count();
  }

  @Override
  public NodeState node(String node) {
    return cluster
        .objects()
        .find(ApiKind.NODE, "", cluster.machineName(node))
        .map(object -> Conditions.holds(object, "Ready") ? NodeState.READY : NodeState.DOWN)
        .orElse(NodeState.NONE);
  }

  @Override
  public Role role(String node) {
    return switch (cluster.node(cluster.machineName(node)).role()) {
      case CONTROL_PLANE -> Role.MANAGER;
      case WORKER -> Role.WORKER;
      case NONE -> Role.NONE;
    };
  }
}
