package dev.swarmsim.simulator.kube;

import dev.swarmsim.kubernetes.etcd.EtcdPeer;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.scheduler.model.NodeSpec.Role;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.container.Route;
import dev.swarmsim.simulator.kube.etcd.EtcdGroup;
import dev.swarmsim.simulator.kube.etcd.EtcdGroups;
import dev.swarmsim.simulator.kube.etcd.EtcdMember;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.kube.node.PortAnswers;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.run.cluster.KeptFacts;
import dev.swarmsim.simulator.run.quorum.Quorum;
import dev.swarmsim.simulator.run.quorum.RaftGroupTable;
import dev.swarmsim.simulator.scenario.ClusterFacts;
import dev.swarmsim.simulator.scenario.expression.Fact;
import dev.swarmsim.simulator.scenario.expression.WorkloadName;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What a scenario's conditions and targets mean in Kubernetes. The leader is etcd's, and a service
 * is a workload.
 */
final class KubeFacts extends KeptFacts {

  private static final List<ApiKind> WITH_ROLLOUTS = KubeReplicas.KINDS;
  private static final List<ApiKind> WITH_ONLY_REPLICAS =
      List.of(ApiKind.REPLICA_SET, ApiKind.REPLICATION_CONTROLLER);
  private static final List<ApiKind> WITHOUT_REPLICAS =
      List.of(ApiKind.JOB, ApiKind.CRON_JOB, ApiKind.POD);

  private final KubeSoftware cluster;
  private final Infrastructure infrastructure;
  private final Supplier<Optional<Quorum>> committing;

  private final Map<Integer, PortAnswers> ports = new TreeMap<>();

  /** Null until a fact needs it. */
  private PodCensus census;

  KubeFacts(KubeSoftware cluster, Infrastructure infrastructure) {
    super(infrastructure.changes());
    this.cluster = cluster;
    this.infrastructure = infrastructure;
    this.committing =
        infrastructure
            .changes()
            .keep(
                EnumSet.of(WorldPart.MACHINES),
                () -> {
                  RaftGroupTable table = new KubeWritePath(cluster).groups();
                  return Optional.of(table.shown()).filter(table::commits);
                });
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

  /** Returns the group that commits, as the log does, or else the one whose objects are shown. */
  private EtcdGroup group() {
    EtcdGroups etcd = cluster.etcd();
    return etcd.areSeveral()
        ? committing.get().map(one -> etcd.group(one.group())).orElseGet(etcd::shown)
        : etcd.shown();
  }

  private List<String> liveVoters() {
    List<EtcdPeer> voters = group().table().voters();
    return cluster.liveMembers().stream()
        .map(name -> cluster.node(name).etcd().orElseThrow())
        .filter(member ->
            voters.stream().anyMatch(voter -> voter.number() == member.raft().id().value()))
        .map(EtcdMember::machine)
        .toList();
  }

  PodCensus census() {
    census = census == null ? new PodCensus(cluster) : census;
    return census;
  }

  private int count(PodCensus.State state, String workload) {
    cluster.ambiguousNames().checkCondition(workload);
    return census().count(state, workload);
  }

  private Stream<Tree> named(String workload, List<ApiKind> kinds) {
    cluster.ambiguousNames().checkCondition(workload);
    WorkloadName given = WorkloadName.of(workload);
    return kinds.stream()
        .flatMap(kind -> cluster.objects().named(kind, given.name()).stream())
        .filter(one -> given.appliesTo(one.namespace()));
  }

  @Override
  public Optional<String> whyUnknown(Fact fact) {
    if (!(fact instanceof Fact.Replicas || fact instanceof Fact.Updated)) {
      return Optional.empty();
    }
    String name = fact.serviceName().orElseThrow();
    if (named(name, WITH_ROLLOUTS).findAny().isPresent()) {
      return Optional.empty();
    }
    if (named(name, WITH_ONLY_REPLICAS).findAny().isPresent()) {
      return fact instanceof Fact.Updated
          ? Optional.of("a replica set has no rollouts")
          : Optional.empty();
    }
    return named(name, WITHOUT_REPLICAS)
        .findAny()
        .map(_ -> "a job or a single pod has no replicas");
  }

  @Override
  public Optional<String> whyNoReplicas(String name) {
    if (withReplicas(name).findAny().isEmpty()) {
      return Optional.of("there is no workload " + name);
    }
    return named(name, List.of(ApiKind.DAEMON_SET))
        .filter(_ -> replicas(name) == 0)
        .map(_ -> "the daemon set " + name + " has no node")
        .findAny();
  }

  private Stream<Tree> withReplicas(String name) {
    return Stream.concat(named(name, WITH_ROLLOUTS), named(name, WITH_ONLY_REPLICAS));
  }

  @Override
  public Set<NodeState> nodeStates() {
    return EnumSet.of(NodeState.READY, NodeState.DOWN, NodeState.NONE);
  }

  @Override
  public long timeNanos() {
    return infrastructure.nowNanos();
  }

  @Override
  public Optional<String> leader() {
    return cluster
        .etcd()
        .leaderOf(group())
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
    long highest = group().highestTerm();
    for (String name : cluster.liveMembers()) {
      highest = Math.max(highest, raft(name).term());
    }
    return highest;
  }

  @Override
  public int managers() {
    return group().table().voters().size();
  }

  @Override
  public int workers() {
    return census().workers();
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
        .mapToInt(one ->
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
    if (node.isEmpty()) {
      return census().running(service);
    }
    return (int)
        host(node.get()).sandboxes().stream()
            .filter(one -> service.isPresent() || !one.isOfPlane())
            .filter(one -> PodHost.belongs(one.pod(), service.orElse("")) && one.runs())
            .count();
  }

  @Override
  public int ready(String service) {
    return count(PodCensus.State.READY, service);
  }

  @Override
  public int updated(String service) {
    cluster.ambiguousNames().checkCondition(service);
    return census().updated(service);
  }

  @Override
  public int replicas(String service) {
    return withReplicas(service).mapToInt(KubeReplicas::desired).sum();
  }

  @Override
  public int pending(String service) {
    return count(PodCensus.State.PENDING, service);
  }

  @Override
  public int unserved(String service) {
    return count(PodCensus.State.UNSERVED, service);
  }

  @Override
  public int answers(int port, Optional<String> node) {
    if (node.isEmpty()
        && infrastructure.network().isIntact()
        && (ports.containsKey(port) || ports.size() < MAX_KEPT_PORTS)) {
      return ports.computeIfAbsent(port, _ -> new PortAnswers(cluster.network(), port)).count();
    }
    return (int)
        names(node)
            .map(this::host)
            .filter(host ->
                cluster.network().fromOutside(host, port).stream()
                    .allMatch(route -> route.get() instanceof Route.Open))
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
