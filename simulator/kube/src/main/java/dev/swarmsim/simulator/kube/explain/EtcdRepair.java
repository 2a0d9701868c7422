package dev.swarmsim.simulator.kube.explain;

import dev.swarmsim.simulator.explain.QuorumRepair;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.etcd.EtcdFlags;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.ArrayList;
import java.util.List;

/** The commands that repair the quorum of etcd. */
public record EtcdRepair(KubeSoftware cluster) implements QuorumRepair {
  private static final String MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";
  private static final List<String> CERTIFICATES =
      List.of(
          "pki=/etc/kubernetes/pki/etcd",
          "export ETCDCTL_CACERT=$pki/ca.crt ETCDCTL_CERT=$pki/server.crt"
              + " ETCDCTL_KEY=$pki/server.key");
  private static final String AWAIT_ETCD = "until etcdctl member list; do sleep 5; done";
  private static final String AWAIT_API = "until kubectl get nodes; do sleep 5; done";

  @Override
  public boolean hasLostData(String node) {
    return cluster.node(node).etcd().isEmpty()
        && cluster.node(node).etcdPod().copiesOfCluster().findAny().isEmpty();
  }

  @Override
  public List<String> force(String survivor) {
    if (!cluster.hasStaticPods()) {
      return List.of(
          "etcd --force-new-cluster", AWAIT_ETCD, "etcd --force-new-cluster=false", AWAIT_API);
    }
    var lines = new ArrayList<String>();
    cluster
        .node(survivor)
        .etcdPod()
        .flags()
        .ifPresent(
            flags -> lines.add("cp -a %1$s %1$s.before".formatted(flags.text(EtcdFlags.DATA_DIR))));
    lines.addAll(CERTIFICATES);
    lines.addAll(
        List.of(
            "sed -i '/^ *- etcd$/a\\    - --force-new-cluster' " + MANIFEST,
            AWAIT_ETCD,
            "sed -i /--force-new-cluster/d " + MANIFEST,
            "while pgrep -a etcd | grep -q force-new-cluster; do sleep 2; done",
            "systemctl restart kubelet",
            AWAIT_API));
    return lines;
  }

  @Override
  public List<String> restore(String machine) {
    return List.of(
        "replace " + machine,
        "restore %s  # short for etcdutl snapshot restore, and a start on that data"
            .formatted(machine),
        AWAIT_API);
  }

  @Override
  public List<String> replace(List<String> voters, List<String> nodes, int added) {
    var lines = new ArrayList<String>();
    if (!voters.isEmpty() && cluster.hasStaticPods()) {
      lines.addAll(CERTIFICATES);
    }
    cluster.etcd().shown().table().voters().stream()
        .filter(voter -> voters.contains(new MemberReasons(cluster).name(voter)))
        .forEach(voter -> lines.add("etcdctl member remove " + voter.hexId()));
    if (!nodes.isEmpty()) {
      lines.add("kubectl delete node " + String.join(" ", nodes));
    }
    if (added > 0) {
      lines.addAll(join(nodes, added));
    }
    return lines;
  }

  /** Joins spare machines, and otherwise empty ones in place of those that are lost. */
  private List<String> join(List<String> deleted, int added) {
    var joining = new ArrayList<String>();
    var lost = new ArrayList<String>();
    for (String name : cluster.infrastructure().names()) {
      boolean unlisted = cluster.facts().node(name) == Facts.NodeState.NONE;
      if (unlisted && cluster.facts().role(name) == Facts.Role.NONE && isPowered(name)) {
        joining.add(name);
      } else if (deleted.contains(name) || (unlisted && cluster.node(name).etcd().isEmpty())) {
        lost.add(name);
      }
    }
    var lines = new ArrayList<String>();
    List<String> replaced = lost.stream().limit(Math.max(0, added - joining.size())).toList();
    if (!replaced.isEmpty()) {
      lines.add("replace " + String.join(" ", replaced));
      joining.addAll(replaced);
    }
    lines.add("key=$(kubeadm init phase upload-certs --upload-certs | tail -1)");
    lines.add("join=$(kubeadm token create --print-join-command --certificate-key $key)");
    joining.stream().limit(added).forEach(name -> lines.add("ssh %s $join".formatted(name)));
    if (joining.size() < added) {
      lines.add("echo $join  # the command for a new machine");
    }
    return lines;
  }

  private boolean isPowered(String name) {
    return cluster.infrastructure().machine(name).powered();
  }
}
