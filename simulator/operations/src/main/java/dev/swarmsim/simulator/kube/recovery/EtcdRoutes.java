package dev.swarmsim.simulator.kube.recovery;

import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.etcd.EtcdFlags;
import dev.swarmsim.simulator.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.recovery.RecoveryResult;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.text.Prose;
import java.util.List;

/**
 * The steps of each way back to a quorum, for the files and static pods of kubeadm. Each command
 * runs in the shell of the copy, as it is shown.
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

  private static final String UPLOAD = "kubeadm init phase upload-certs --upload-certs";
  private static final String TOKEN =
      "kubeadm token create --print-join-command --certificate-key ";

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
      attempt.instruct("start " + machine + ", with its disk and its address");
      attempt.inject(new NodeFault.Restart(new Target.Node(machine)));
    }
    attempt.awaitQuorum();
    return attempt.finish();
  }

  RecoveryResult force() {
    prepare();
    String manifest = MANIFESTS + "/etcd.yaml";
    type(
        "a copy, since the next step cannot be undone",
        "mkdir %1$s.before && cp -a %1$s/member %1$s.before".formatted(dataDirectory(base)));
    type(
        "the kubelet restarts etcd with this flag",
        "sed -i '/^ *- etcd$/a\\    - --force-new-cluster' " + manifest);
    awaitOneMember();
    type("or each restart removes the other members again", UNFORCE + manifest);
    type(
        "waits until that etcd has ended",
        "while pgrep -a etcd | grep -q force-new-cluster; do sleep 2; done");
    type(
        "or the API server may wait for its back-off, of up to five minutes",
        "systemctl restart kubelet");
    awaitApi();
    return rebuild();
  }

  RecoveryResult restore() {
    prepare();
    String url = attempt.software().etcd().urls().peerUrl(base);
    String directory = dataDirectory(base);
    type(
        "stops the control plane",
        "mkdir -p %s && mv %s/{etcd,kube-apiserver,kube-controller-manager,kube-scheduler}.yaml %1$s"
            .formatted(STOPPED, MANIFESTS));
    type(
        "waits until all four have ended, which can take a minute",
        "while crictl ps --name '^(etcd|kube-(apiserver|controller-manager|scheduler))$' -q | grep"
            + " -q .; do sleep 2; done");
    attempt.instruct(
        "if you have tried to force a new cluster, restore %s.before/member/snap/db instead"
            .formatted(directory));
    attempt.instruct("to restore a backup, give its file instead, and leave out --skip-hash-check");
    type(
        "the name and the URL must be those in etcd.yaml",
        "etcdutl snapshot restore %s/member/snap/db --skip-hash-check --data-dir %s --name %s --initial-cluster %3$s=%s --initial-advertise-peer-urls %4$s --initial-cluster-token restored --bump-revision %d --mark-compacted"
            .formatted(directory, RESTORED, base, url, BUMP));
    // The manifest keeps its path, because kubeadm upgrade writes it again with that one.
    type(
        "puts the restored data in place",
        "mv -T %1$s/member %1$s.old && mv %2$s/member %1$s".formatted(directory, RESTORED));
    type("in case an earlier attempt has left the flag", UNFORCE + STOPPED + "/etcd.yaml");
    type("starts the control plane", "mv %s/*.yaml %s".formatted(STOPPED, MANIFESTS));
    awaitOneMember();
    awaitApi();
    return rebuild();
  }

  private String type(String comment, String line) {
    return attempt.type(base, comment, line);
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
          "keep %s switched off: old members can form a second cluster. Their disks may have the only copy of the last writes"
              .formatted(Prose.list(down)));
    }
    if (!attempt.software().infrastructure().stoppedPrograms(base).isEmpty()) {
      attempt.instruct(
          "start %s, or a machine with its name, its address and its disk".formatted(base));
      attempt.inject(new NodeFault.Restart(new Target.Node(base)));
    }
    attempt.instruct(
        "on "
            + base
            + ": become root, and install etcdctl and etcdutl of the version in etcd.yaml");
    type(
        "its address, such as a load balancer, must lead to " + base,
        "export KUBECONFIG=/etc/kubernetes/admin.conf");
  }

  private void awaitOneMember() {
    type(
        "waits until etcd lists only %s. That can take more than a minute, and errors are normal until then"
            .formatted(base),
        "until [ \"$(etcdctl " + TLS + " member list | wc -l)\" -eq 1 ]; do sleep 5; done");
  }

  private void awaitApi() {
    type(
        "waits for the API server, which responds later than etcd",
        "until kubectl get nodes; do sleep 5; done");
  }

  /** Removes the lost control planes, and joins the surviving ones to the new cluster. */
  private RecoveryResult rebuild() {
    down.stream()
        .filter(this::isNode)
        .forEach(
            lost -> attempt.deleteNode(base, lost, "its pods are replaced about a minute later"));
    for (String other : others) {
      attempt.type(
          other,
          "a copy, since it may have writes that %s lacks".formatted(base),
          "cp -a %1$s %1$s.before".formatted(dataDirectory(other)));
      attempt.type(
          other,
          "its etcd belongs to the old cluster; this stops its pods",
          "kubeadm reset --force --skip-phases remove-etcd-member");
      if (isNode(other)) {
        attempt.deleteNode(base, other, "a node that is Ready cannot join again");
      }
      showJoin("on " + other);
      join(List.of(other));
    }
    if (down.isEmpty()) {
      return attempt.finish();
    }
    showJoin(
        "on new machines in place of %s, one at a time; two members tolerate no failure"
            .formatted(Prose.list(down)));
    return attempt.finish(() -> join(attempt.newMachines()));
  }

  private void showJoin(String comment) {
    attempt.show(UPLOAD, "on " + base + ": prints KEY");
    attempt.show(TOKEN + "KEY", "on " + base + ": prints the next command");
    attempt.show("kubeadm join ... --control-plane", comment);
  }

  private void join(List<String> machines) {
    String command = attempt.run(base, TOKEN + attempt.run(base, UPLOAD));
    machines.forEach(machine -> attempt.run(machine, command));
  }

  private boolean isNode(String machine) {
    return attempt.software().objects().find(ApiKind.NODE, "", machine).isPresent();
  }
}
