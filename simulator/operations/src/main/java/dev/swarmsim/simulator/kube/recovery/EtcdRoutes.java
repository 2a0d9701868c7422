package dev.swarmsim.simulator.kube.recovery;

import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.etcd.EtcdFlags;
import dev.swarmsim.simulator.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.recovery.RecoveryResult;
import dev.swarmsim.simulator.scenario.KubeProgram;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.text.Prose;
import java.util.List;

/**
 * The steps of each way back to a quorum, for the files and static pods of kubeadm. A step that
 * edits or moves a manifest is shown as a shell command, and its effect is run on the copy.
 */
final class EtcdRoutes {
  private static final String MANIFESTS = "/etc/kubernetes/manifests";
  private static final String STOPPED = "/etc/kubernetes/stopped";
  private static final String RESTORED = "/var/lib/etcd-restored";
  private static final String UNFORCE = "sed -i '/--force-new-cluster/d' ";
  private static final String TLS =
      "--cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key"
          + " /etc/kubernetes/pki/etcd/server.key";

  /** The value in etcd's guide to disaster recovery: more than a week of 1,500 writes a second. */
  private static final long BUMP = 1_000_000_000;

  private static final List<KubeProgram> STATIC_PODS =
      List.of(
          KubeProgram.API_SERVER,
          KubeProgram.CONTROLLER_MANAGER,
          KubeProgram.SCHEDULER,
          KubeProgram.ETCD);

  private final EtcdAttempt attempt;
  private final String base;
  private final List<String> down;
  private final List<String> others;

  /**
   * @param base the control plane whose data is kept
   */
  EtcdRoutes(EtcdAttempt attempt, String base) {
    this.attempt = attempt;
    this.base = base;
    KubeState state = attempt.state();
    List<String> rest = state.controlPlanes().stream().filter(name -> !name.equals(base)).toList();
    this.others =
        rest.stream()
            .filter(name -> attempt.software().node(name).inaccessible().isEmpty())
            .toList();
    this.down = rest.stream().filter(name -> !others.contains(name)).toList();
  }

  static RecoveryResult restart(EtcdAttempt attempt, List<String> stopped) {
    for (String machine : stopped) {
      attempt.instruct("", "start " + machine + ", with its disk and its address");
      attempt.inject(new NodeFault.Restart(new Target.Node(machine)));
    }
    attempt.awaitQuorum();
    return attempt.finish();
  }

  RecoveryResult force() {
    prepare();
    String manifest = MANIFESTS + "/etcd.yaml";
    attempt.instruct(
        "mkdir %1$s.before && cp -a %1$s/member %1$s.before".formatted(dataDirectory(base)),
        on("a copy, since the next step cannot be undone"));
    attempt.instruct(
        "sed -i '/^ *- etcd$/a\\    - --force-new-cluster' " + manifest,
        on("the kubelet restarts etcd with this flag"));
    attempt.run(base, "etcd --force-new-cluster");
    checkMembers();
    attempt.instruct(UNFORCE + manifest, on("or each restart removes the other members again"));
    attempt.instruct(
        "",
        "etcd restarts again: wait until crictl ps shows a new one, and kubectl get nodes"
            + " responds");
    attempt.run(base, "etcd --force-new-cluster=false");
    attempt.awaitQuorum();
    return rebuild();
  }

  RecoveryResult restore() {
    prepare();
    String url = attempt.software().etcd().urls().peerUrl(base);
    String directory = dataDirectory(base);
    attempt.instruct(
        "mkdir -p %s && mv %s/{etcd,kube-apiserver,kube-controller-manager,kube-scheduler}.yaml %1$s"
            .formatted(STOPPED, MANIFESTS),
        on("wait until crictl ps shows none of the four, which can take a minute"));
    STATIC_PODS.forEach(
        program -> attempt.inject(new NodeFault.KillProcess(new Target.Node(base), program)));
    attempt.instruct(
        "",
        "if you have tried to force a new cluster, restore %s.before/member/snap/db instead"
            .formatted(directory));
    attempt.instruct(
        "", "to restore a backup, give its file instead, and leave out --skip-hash-check");
    attempt.type(
        base,
        "the name and the URL must be those in etcd.yaml",
        "etcdutl snapshot restore %s/member/snap/db --skip-hash-check --data-dir %s --name %s --initial-cluster %3$s=%s --initial-advertise-peer-urls %4$s --initial-cluster-token restored --bump-revision %d --mark-compacted"
            .formatted(directory, RESTORED, base, url, BUMP));
    // The manifest keeps its path, because kubeadm upgrade writes it again with that one.
    attempt.instruct(
        "mv -T %1$s/member %1$s.old && mv %2$s/member %1$s".formatted(directory, RESTORED),
        on("puts the restored data in place"));
    attempt.instruct(
        UNFORCE + STOPPED + "/etcd.yaml", on("in case an earlier attempt has left the flag"));
    attempt.instruct(
        "mv %s/*.yaml %s".formatted(STOPPED, MANIFESTS), on("starts the control plane"));
    attempt.run(base, "etcd --force-new-cluster=false --data-dir " + RESTORED);
    attempt.inject(new NodeFault.Restart(new Target.Node(base)));
    checkMembers();
    return rebuild();
  }

  private String on(String comment) {
    return "on " + base + ": " + comment;
  }

  private String dataDirectory(String machine) {
    return attempt
        .software()
        .node(machine)
        .etcdPod()
        .flags()
        .map(flags -> flags.text(EtcdFlags.DATA_DIR))
        .orElse(EtcdFlags.DEFAULT_DATA_DIR);
  }

  private void prepare() {
    if (!down.isEmpty()) {
      attempt.instruct(
          "",
          "keep %s switched off: old members can form a second cluster. Their disks may have the only copy of the last writes"
              .formatted(Prose.list(down)));
    }
    if (attempt.software().node(base).inaccessible().isPresent()) {
      attempt.instruct(
          "", "start %s, or a machine with its name, its address and its disk".formatted(base));
      attempt.inject(new NodeFault.Restart(new Target.Node(base)));
    }
    attempt.instruct(
        "", on("become root, and install etcdctl and etcdutl of the version in etcd.yaml"));
    attempt.instruct(
        "export KUBECONFIG=/etc/kubernetes/admin.conf",
        on("its address, such as a load balancer, must lead to " + base));
  }

  private void checkMembers() {
    attempt.awaitQuorum();
    attempt.type(base, "repeat it until it lists only " + base, "etcdctl " + TLS + " member list");
  }

  /** Removes the lost control planes, and joins the surviving ones to the new cluster. */
  private RecoveryResult rebuild() {
    down.stream()
        .filter(this::isNode)
        .forEach(
            lost -> attempt.deleteNode(base, lost, "its pods are replaced about a minute later"));
    for (String other : others) {
      attempt.instruct(
          "cp -a %1$s %1$s.before".formatted(dataDirectory(other)),
          "on %s: a copy, since it may have writes that %s lacks".formatted(other, base));
      attempt.type(
          other,
          "its etcd belongs to the old cluster; this stops its pods",
          "kubeadm reset --force --skip-phases remove-etcd-member");
      if (isNode(other)) {
        attempt.deleteNode(base, other, "a node that is Ready cannot join again");
      }
      instructJoin("on " + other);
      attempt.run(other, "kubeadm join --control-plane");
    }
    if (!down.isEmpty()) {
      instructJoin(
          "on new machines in place of %s, one at a time; two members tolerate no failure"
              .formatted(Prose.list(down)));
    }
    return attempt.finish();
  }

  private void instructJoin(String comment) {
    attempt.instruct("kubeadm init phase upload-certs --upload-certs", on("prints KEY"));
    attempt.instruct(
        "kubeadm token create --print-join-command --certificate-key KEY",
        on("prints the next command"));
    attempt.instruct("kubeadm join ... --control-plane", comment);
  }

  private boolean isNode(String machine) {
    return attempt.software().objects().find(ApiKind.NODE, "", machine).isPresent();
  }
}
