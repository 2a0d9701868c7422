package dev.swarmsim.simulator.kube.repair;

import dev.swarmsim.kubernetes.etcd.EtcdPeer;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.etcd.EtcdFlags;
import dev.swarmsim.simulator.run.explain.QuorumRepair;
import dev.swarmsim.simulator.run.quorum.RaftGroupTable;
import dev.swarmsim.simulator.run.repair.RepairGuide;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The commands that repair the quorum of etcd. */
public record EtcdRepair(KubeSoftware cluster) implements QuorumRepair {
  /** The lines that force a new cluster if the control plane does not run as static pods. */
  static final List<String> FORCE_BY_FLAG =
      List.of(
          "etcd --force-new-cluster",
          "until etcdctl member list; do sleep 5; done",
          "etcd --force-new-cluster=false",
          EtcdCommands.AWAIT_API.command());

  @Override
  public RepairGuide guide(RaftGroupTable groups) {
    return new EtcdGuide(cluster, groups);
  }

  @Override
  public boolean hasLostData(String node) {
    return cluster.node(node).etcd().isEmpty()
        && cluster.node(node).etcdPod().copiesOfCluster().findAny().isEmpty();
  }

  @Override
  public List<String> force(String survivor) {
    String directory =
        cluster
            .node(survivor)
            .etcdPod()
            .flags()
            .map(flags -> flags.text(EtcdFlags.DATA_DIR))
            .orElse(EtcdFlags.DEFAULT_DATA_DIR);
    return cluster.hasStaticPods()
        ? EtcdGuide.texts(new EtcdCommands(cluster, survivor).force(directory))
        : FORCE_BY_FLAG;
  }

  @Override
  public List<String> restore(String machine) {
    return List.of("replace " + machine, "restore " + machine, EtcdCommands.AWAIT_API.command());
  }

  @Override
  public List<String> replace(List<String> voters, List<String> nodes, int added) {
    var lines = new ArrayList<String>();
    String etcdctl = new EtcdCommands(cluster, "").etcdctl();
    for (EtcdPeer voter : cluster.etcd().shown().table().voters()) {
      if (cluster.etcd().urls().peerMachine(voter.peerUrl()).filter(voters::contains).isPresent()) {
        lines.add(etcdctl + " member remove " + voter.hexId());
      }
    }
    if (!nodes.isEmpty()) {
      lines.add("kubectl delete node " + String.join(" ", nodes));
    }
    Stream<String> spare =
        cluster.infrastructure().names().stream()
            .filter(name -> cluster.node(name).role() == KubeNode.Role.NONE)
            .filter(
                name -> cluster.infrastructure().machine(name).powered() && !nodes.contains(name));
    List<String> joining = Stream.concat(spare, nodes.stream()).limit(added).toList();
    joining.stream().filter(nodes::contains).forEach(name -> lines.add("replace " + name));
    if (added > 0) {
      lines.addAll(EtcdCommands.join(joining));
    }
    if (joining.size() < added) {
      lines.add("echo $join  # the command for a new machine");
    }
    return lines;
  }
}
