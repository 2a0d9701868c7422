package dev.swarmsim.simulator.run;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.proxy.ServiceRoutes;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.container.Route;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.kube.node.PodNetwork;
import dev.swarmsim.simulator.kube.plane.EtcdMember;
import dev.swarmsim.simulator.machine.fault.Injectors;
import dev.swarmsim.simulator.world.DirectedLink;
import dev.swarmsim.simulator.world.LinkList;
import dev.swarmsim.simulator.world.traffic.Visit;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Read-only view of a Kubernetes cluster. */
public final class KubeLook implements ClusterLook {
  /** What an {@link Observer} implements to get the view, in place of {@link Observer#attached}. */
  public interface Viewer {
    /** Called once, when the observer is added. The cluster may already be running. */
    void attached(KubeLook look);
  }

  private final KubeSoftware software;
  private final Injectors faults;
  private final Supplier<WorldChange> machines;
  private LinkList slow;

  KubeLook(KubeSoftware software, Injectors faults, Supplier<WorldChange> machines) {
    this.software = software;
    this.faults = faults;
    this.machines = machines;
    this.slow = new LinkList(faults.links().slowLinks());
  }

  /** Returns the cluster, for reading and listening only. */
  public KubeSoftware software() {
    return software;
  }

  /**
   * Returns what tells a pod from the others of its workload: the end of its name, or nothing for a
   * single pod.
   */
  public static String slot(Tree pod) {
    return pod.name().equals(PodHost.workload(pod))
        ? ""
        : pod.name().substring(pod.name().lastIndexOf('-') + 1).replace('.', '-');
  }

  /** Returns a name, after its namespace unless that is the default one. */
  public static String qualified(String namespace, String name) {
    return namespace.equals("default") ? name : namespace + "/" + name;
  }

  /** Returns the {@linkplain #qualified qualified} name of a pod's workload. */
  public static String workload(Tree pod) {
    return qualified(pod.namespace(), PodHost.workload(pod));
  }

  @Override
  public long nowNanos() {
    return software.nowNanos();
  }

  @Override
  public long events() {
    return software.infrastructure().queue().executed();
  }

  @Override
  public List<String> names() {
    return software.infrastructure().names();
  }

  @Override
  public WorldChange machines() {
    return machines.get();
  }

  @Override
  public List<DirectedLink> slowLinks() {
    slow = slow.refreshed(faults.links().slowLinks());
    return slow;
  }

  @Override
  public boolean connected(String one, String other) {
    return software.connected(one, other);
  }

  @Override
  public boolean isManager(String node) {
    return software.controlPlanes().contains(node);
  }

  @Override
  public List<String> liveManagers() {
    return software.liveMembers();
  }

  @Override
  public Optional<RaftNode> member(String node) {
    return software.node(node).etcd().map(EtcdMember::raft);
  }

  @Override
  public boolean hasMember(String node) {
    return software.node(node).etcd().isPresent();
  }

  @Override
  public String group(String node) {
    return KubeObservers.GROUP;
  }

  @Override
  public int quorum(int voters) {
    return software.facts().quorum(voters);
  }

  @Override
  public List<String> runningTasks(String node) {
    return software.node(node).host().sandboxes().stream()
        .filter(one -> !one.running().isEmpty())
        .map(one -> workload(one.pod()) + "." + slot(one.pod()))
        .toList();
  }

  @Override
  public List<Visit> preview(String node, int port, int cursor, int max) {
    PodHost host = software.node(node).host();
    List<Route> routes = software.network().fromOutside(host, port);
    List<ServiceRoutes.Backend> backends = host.routes().published(port);
    int count = Math.min(max, routes.size());
    return IntStream.range(0, count)
        .map(i -> (cursor + i * routes.size() / count) % routes.size())
        .mapToObj(
            i -> {
              if (routes.get(i) instanceof Route.Open open) {
                return new Visit(
                    node,
                    open.node(),
                    PodNetwork.podName(open.container().container().orElseThrow()),
                    "");
              } else if (routes.get(i) instanceof Route.Silent(var why)
                  && software.network().visitorFirewall(host, port).isPresent()) {
                return new Visit(node, "", "", why);
              } else if (backends.isEmpty()) {
                return new Visit(node, "", "", "the service has no ready endpoint");
              }
              String address = backends.get(i).address();
              return new Visit(
                  node,
                  nodeOf(address),
                  "",
                  routes.get(i) instanceof Route.Silent(var why)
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
}
