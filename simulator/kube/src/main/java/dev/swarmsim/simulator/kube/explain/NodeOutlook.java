package dev.swarmsim.simulator.kube.explain;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.KubeadmNode;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * What Kubernetes does next about a node, by the timers of its controllers.
 *
 * @param silence why the node's kubelet cannot report; empty if it can
 * @param nextNanos the virtual time of the next phase, within some seconds; empty if none is due
 */
public record NodeOutlook(String name, Phase phase, String silence, OptionalLong nextNanos) {

  /** The phases of a lost node, in their order. */
  public enum Phase {
    /** It is ready and reports. */
    HEALTHY,
    /** It is silent, and still counts as ready. */
    UNNOTICED,
    /** It is not ready, and waits for its zone's turn to get the taint. */
    QUEUED,
    /** It is not ready, and gets no taint because too many nodes are lost. */
    SPARED,
    /** It has the taint, which pods still tolerate. */
    TAINTED,
    /** It has the taint, and no pod is left to evict. */
    EVICTED
  }

  /** Examines a committed node. */
  public static NodeOutlook of(KubeSoftware cluster, Tree node) {
    var plane = new PlaneOutlook(cluster);
    String name = node.name();
    String silence = silence(plane, plane.workingServers(), name);
    boolean timed = plane.acts(KubeNode.CONTROLLER_MANAGER);
    if (Conditions.holds(node, "Ready") && silence.isEmpty()) {
      return new NodeOutlook(name, Phase.HEALTHY, "", OptionalLong.empty());
    } else if (Conditions.holds(node, "Ready")) {
      Tree lease =
          cluster.objects().find(ApiKind.LEASE, "kube-node-lease", name).orElse(Tree.EMPTY);
      long since =
          Math.max(
              PlaneOutlook.virtualNanos(lease.text("spec.renewTime")),
              plane.controllersSinceNanos());
      return new NodeOutlook(
          name,
          Phase.UNNOTICED,
          silence,
          timed ? OptionalLong.of(since + Nodes.GRACE_NANOS) : OptionalLong.empty());
    } else if (Nodes.taints(node).stream().noneMatch(NodeOutlook::evicts)) {
      return new NodeOutlook(
          name,
          isSpared(cluster.objects(), node) ? Phase.SPARED : Phase.QUEUED,
          silence,
          OptionalLong.empty());
    }
    OptionalLong first =
        cluster.objects().podsOn(name).stream()
            .flatMapToLong(pod -> evictionNanos(cluster, pod).stream())
            .min();
    return new NodeOutlook(
        name,
        first.isPresent() ? Phase.TAINTED : Phase.EVICTED,
        silence,
        timed ? first : OptionalLong.empty());
  }

  /**
   * Returns the nodes that cannot report, noticed or not, or that report that they are not ready.
   */
  public static Set<String> lost(KubeSoftware cluster) {
    var plane = new PlaneOutlook(cluster);
    List<String> servers = plane.workingServers();
    var names = new TreeSet<String>();
    for (Tree node : cluster.objects().all(ApiKind.NODE)) {
      boolean broken = Conditions.find(node, "Ready").text("status").equals("False");
      if (broken || !silence(plane, servers, node.name()).isEmpty()) {
        names.add(node.name());
      }
    }
    return names;
  }

  private static String silence(PlaneOutlook plane, List<String> servers, String name) {
    KubeNode node = plane.cluster().node(name);
    if (node == null) {
      return "no machine has this name";
    } else if (!node.host().machine().powered()) {
      return "the machine is off";
    } else if (!node.isLive(KubeNode.KUBELET)) {
      return "its kubelet does not run";
    } else if (node.kubeadm().flatMap(KubeadmNode::kubeletError).isPresent()) {
      return "its kubelet exits at each start";
    } else if (!servers.isEmpty()
        && node.kubeadm().filter(own -> !own.reportsTo(servers)).isPresent()) {
      return "the API server in its kubelet.conf does not respond";
    }

    return servers.isEmpty()
            || servers.stream()
                .anyMatch(server -> server.equals(name) || plane.cluster().reachesApi(name, server))
        ? ""
        : "it reaches no API server that works";
  }

  private static boolean evicts(Tree taint) {
    return taint.text("effect").equals("NoExecute");
  }

  /** Returns the names of the lost nodes in whose zones nothing is evicted. */
  public static List<String> spared(ObjectCache objects) {
    var byZone = new HashMap<String, Boolean>();
    return objects.all(ApiKind.NODE).stream()
        .filter(node -> !Conditions.holds(node, "Ready"))
        .filter(node -> byZone.computeIfAbsent(Nodes.zone(node), _ -> isSpared(objects, node)))
        .map(Tree::name)
        .toList();
  }

  private static boolean isSpared(ObjectCache objects, Tree node) {
    Collection<Tree> all = objects.all(ApiKind.NODE).stream().filter(Nodes::countsForZone).toList();
    List<Tree> zone = all.stream().filter(one -> Nodes.zone(one).equals(Nodes.zone(node))).toList();
    long lost = zone.stream().filter(one -> !Conditions.holds(one, "Ready")).count();
    return (!all.isEmpty() && all.stream().noneMatch(one -> Conditions.holds(one, "Ready")))
        || (Nodes.isDisrupted(lost, zone.size()) && zone.size() <= Nodes.LARGE_ZONE);
  }

  /** Returns the virtual time at which a pod no longer tolerates the taints of its node. */
  public static OptionalLong evictionNanos(KubeSoftware cluster, Tree pod) {
    return cluster.objects().find(ApiKind.NODE, "", Pods.node(pod)).stream()
        .flatMap(node -> Nodes.taints(node).stream())
        .filter(taint -> evicts(taint) && taint.has("timeAdded") && !pod.isDeleting())
        .flatMapToLong(taint ->
            Nodes.toleration(pod.tree("spec"), taint)
                .filter(one -> one.has("tolerationSeconds"))
                .stream()
                .mapToLong(one ->
                    Math.max(
                            PlaneOutlook.virtualNanos(taint.text("timeAdded")),
                            new PlaneOutlook(cluster).controllersSinceNanos())
                        + Times.seconds(one.number("tolerationSeconds"))))
        .min();
  }
}
