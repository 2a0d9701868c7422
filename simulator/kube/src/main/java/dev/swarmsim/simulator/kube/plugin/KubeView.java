package dev.swarmsim.simulator.kube.plugin;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.proxy.ServiceRoutes;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.container.Route;
import dev.swarmsim.simulator.container.host.ContainerRuntime;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.diagram.PodNames;
import dev.swarmsim.simulator.kube.etcd.EtcdMember;
import dev.swarmsim.simulator.kube.etcd.EtcdPod;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.kube.node.PodNetwork;
import dev.swarmsim.simulator.machine.fault.Injectors;
import dev.swarmsim.simulator.run.NodeView;
import dev.swarmsim.simulator.run.cluster.ClusterView;
import dev.swarmsim.simulator.run.cluster.NodeStates;
import dev.swarmsim.simulator.run.cluster.VisitorPath;
import dev.swarmsim.simulator.run.inspect.NodePage;
import dev.swarmsim.simulator.run.inspect.NodeReport;
import dev.swarmsim.simulator.run.quorum.QuorumMember;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The machines of Kubernetes and its members of etcd, as every orchestrator shows them. */
record KubeView(KubeSoftware software, Injectors faults) implements ClusterView {
  /** Returns the name of a group of etcd by its number. */
  static String groupName(int number) {
    return "etcd " + number;
  }

  @Override
  public long droppedNanos(String node) {
    return software().node(node).startedEtcd().map(EtcdMember::droppedNanos).orElse(0L);
  }

  @Override
  public boolean holdsMember(String node) {
    return software.etcdMachines().contains(node);
  }

  @Override
  public Optional<RaftNode> member(String node) {
    return software.node(node).etcd().map(EtcdMember::raft);
  }

  @Override
  public List<String> liveMembers() {
    return software.liveMembers();
  }

  @Override
  public String group(String node) {
    return groupName(
        software
            .etcd()
            .find(node)
            .flatMap(EtcdPod::group)
            .map(group -> group.history().number())
            .orElse(1));
  }

  @Override
  public int quorum(int voters) {
    return software.facts().quorum(voters);
  }

  @Override
  public boolean connected(String one, String other) {
    return software.connected(one, other);
  }

  @Override
  public List<String> runningUnits(String node) {
    return runningPods(node).map(pod -> PodNames.workload(pod) + "." + PodNames.slot(pod)).toList();
  }

  @Override
  public List<String> standaloneContainers(String node) {
    return standalone(node).map(Container::name).toList();
  }

  @Override
  public Map<Integer, String> openPorts(String node) {
    return ContainerRuntime.tcpPorts(standalone(node), Container::name);
  }

  private Stream<Container> standalone(String node) {
    PodHost host = software.node(node).host();
    return host.machine().powered()
        ? host.containers().runningStandalone().filter(one -> PodNetwork.podName(one).isEmpty())
        : Stream.empty();
  }

  @Override
  public NodeView node(String name) {
    return NodeStates.summary(this, name, runningPods(name).map(Tree::name).toList());
  }

  private Stream<Tree> runningPods(String node) {
    return software.node(node).host().sandboxes().stream()
        .filter(one -> one.runs() && !one.isOfPlane())
        .map(PodHost.Sandbox::pod);
  }

  @Override
  public NodePage page(String node, long originNanos) {
    return new KubeInspector(this, node, originNanos).page();
  }

  @Override
  public NodeReport report(String node, long originNanos) {
    return new KubeInspector(this, node, originNanos).report();
  }

  /** Returns a line for each machine: its role, its state, and what leads there. */
  @Override
  public List<String> describeNodes() {
    Optional<String> leader = software.facts().leader();
    return names().stream()
        .map(name ->
            "%-6s %-13s %-5s %s"
                .formatted(
                    name,
                    role(name),
                    software.infrastructure().machine(name).up() ? "up" : "down",
                    Stream.concat(
                            leader.filter(name::equals).map(_ -> KubeNode.ETCD).stream(),
                            software.node(name).leading().stream())
                        .map(program -> program + " leader")
                        .collect(Collectors.joining(", ")))
                .stripTrailing())
        .toList();
  }

  /** Returns the role of a machine for people. */
  String role(String name) {
    KubeNode.Role role = software.node(name).role();
    return role == KubeNode.Role.NONE ? "spare" : NodeStates.word(role);
  }

  @Override
  public List<VisitorPath> preview(String node, int port, int cursor, int max) {
    PodHost host = software.node(node).host();
    List<Supplier<Route>> routes = software.network().fromOutside(host, port);
    List<ServiceRoutes.Backend> backends = host.routes().published(port);
    int count = Math.min(max, routes.size());
    return IntStream.range(0, count)
        .map(i -> (cursor + i * routes.size() / count) % routes.size())
        .mapToObj(i -> {
          Route route = routes.get(i).get();
          if (route instanceof Route.Open open) {
            return new VisitorPath(
                open.node(), PodNetwork.podName(open.container().container().orElseThrow()), "");
          } else if (route instanceof Route.Silent(var why)
              && (backends.isEmpty()
                  || software.network().visitorFirewall(host, port).isPresent())) {
            return new VisitorPath("", "", why);
          } else if (backends.isEmpty()) {
            return new VisitorPath("", "", "the service has no ready endpoint");
          }
          String address = backends.get(i).address();
          return new VisitorPath(
              nodeOf(address),
              "",
              route instanceof Route.Silent(var why)
                  ? why
                  : "nothing listens at " + address + ":" + backends.get(i).port());
        })
        .toList();
  }

  /** Each node has a /24 for its pods, so an address shows its node even when the pod is gone. */
  private String nodeOf(String address) {
    String range = address.substring(0, address.lastIndexOf('.') + 1);
    return software.objects().all(ApiKind.NODE).stream()
        .filter(node -> node.text("spec.podCIDR").startsWith(range))
        .map(Tree::name)
        .findFirst()
        .orElse("");
  }

  @Override
  public boolean keeps(String node, String group, MemberId id) {
    return software
        .etcd()
        .find(node)
        .filter(pod -> pod.hasMember(QuorumMember.number(group), id))
        .isPresent();
  }

  @Override
  public boolean servesClients(String node) {
    return !software.etcd().isStray(node);
  }

  @Override
  public boolean isOutsider(String node) {
    return software.etcd().isOutsider(node);
  }
}
