package dev.swarmsim.simulator.kube.repair;

import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.etcd.EtcdFlags;
import dev.swarmsim.simulator.kube.kubeadm.KubeadmFiles;
import dev.swarmsim.simulator.kube.kubeadm.PlaneProgram;
import dev.swarmsim.simulator.run.repair.RepairGuide;
import dev.swarmsim.simulator.run.repair.StoredFiles;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Builds the shell commands that repair etcd on one control plane that kubeadm has set up. */
public record EtcdCommands(KubeSoftware cluster, String machine) {
  public static final String UPLOAD = "kubeadm init phase upload-certs --upload-certs";
  public static final String TOKEN = "kubeadm token create --print-join-command --certificate-key ";
  static final String RESET = "kubeadm reset --force --skip-phases remove-etcd-member";

  static final String UNFORCE = "sed -i '/--force-new-cluster/d' ";
  static final Line AWAIT_API =
      new Line(
          "until kubectl get nodes; do sleep 5; done",
          "waits for the API server, which responds later than etcd");

  private static final String TLS =
      " --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key"
          + " /etc/kubernetes/pki/etcd/server.key";

  /** The value in etcd's guide to disaster recovery: more than a week of 1,500 writes a second. */
  private static final long BUMP = 1_000_000_000;

  /** A command with its purpose. */
  public record Line(String command, String comment) {
    String text() {
      return command + "  # " + comment;
    }
  }

  /** Returns a path that nothing on the machine has yet. */
  String unused(String path) {
    return StoredFiles.unused(cluster.node(machine).host().files().store(), path);
  }

  /** Returns the beginning of a line that runs etcdctl. */
  String etcdctl() {
    return cluster.hasStaticPods() ? "etcdctl" + TLS : "etcdctl";
  }

  /** Returns the command that copies a data directory to a new directory beside it. */
  String save(String directory) {
    return "mkdir %2$s && cp -a %1$s/member %2$s"
        .formatted(quote(directory), quote(unused(directory + "." + RepairGuide.SAVED)));
  }

  /** Returns the lines that make this machine's member the only one, by forcing a new cluster. */
  public List<Line> force(String directory) {
    String manifest = PlaneProgram.ETCD.manifest();
    return List.of(
        new Line(save(directory), "a copy, since the next step cannot be undone"),
        new Line(
            "sed -i '/^ *- etcd$/a\\    - --force-new-cluster' " + manifest,
            "the kubelet restarts etcd with this flag"),
        awaitOneMember(),
        new Line(UNFORCE + manifest, "or each restart removes the other members again"),
        new Line(
            "while pgrep -a etcd | grep -q force-new-cluster; do sleep 2; done",
            "waits until that etcd has ended"),
        new Line(
            "systemctl restart kubelet",
            "or the API server may wait for its back-off, of up to five minutes"),
        AWAIT_API);
  }

  /** Returns the lines that stop the four control plane programs, before {@link #restore}. */
  public List<Line> stop() {
    return List.of(
        new Line(
            "mkdir -p %s && mv %s/{etcd,kube-apiserver,kube-controller-manager,kube-scheduler}.yaml %1$s"
                .formatted(stopped(), KubeadmFiles.MANIFESTS),
            "stops the control plane"),
        new Line(
            "while crictl ps --name '^(etcd|kube-(apiserver|controller-manager|scheduler))$' -q |"
                + " grep -q .; do sleep 2; done",
            "waits until all four have ended, which can take a minute"));
  }

  private static String stopped() {
    return KubeadmFiles.DIRECTORY + "/stopped";
  }

  /**
   * Returns the lines that start a cluster of one member from a database, after {@link #stop}.
   *
   * @param hasHash whether the database is a snapshot, which has a checksum
   * @param directory the data directory that etcd's manifest names
   */
  public List<Line> restore(String database, boolean hasHash, String directory) {
    String restored = unused(EtcdFlags.DEFAULT_DATA_DIR + "-restored");
    boolean isTaken = cluster.node(machine).host().files().store().has(directory + "/member");
    // Move the data and leave the manifest alone: kubeadm upgrade would write it again with the
    // old path.
    String clear =
        isTaken
            ? "mv -T %s/member %s".formatted(quote(directory), quote(unused(directory + ".old")))
            : "mkdir -p %1$s && rm -rf %1$s/member".formatted(quote(directory));
    return List.of(
        new Line(
            "etcdutl snapshot restore %s%s --data-dir %s --name %s --initial-cluster %4$s=%s --initial-advertise-peer-urls %5$s --initial-cluster-token restored --bump-revision %d --mark-compacted"
                .formatted(
                    quote(database),
                    hasHash ? "" : " --skip-hash-check",
                    restored,
                    machine,
                    cluster.etcd().urls().peerUrl(machine),
                    BUMP),
            "the name and the URL must be those in etcd.yaml"),
        new Line(
            "%s && mv %s/member %s".formatted(clear, restored, quote(directory)),
            "puts the restored data in place"),
        new Line(
            UNFORCE + stopped() + "/etcd.yaml", "in case an earlier attempt has left the flag"),
        new Line(
            "mv %s/*.yaml %s".formatted(stopped(), KubeadmFiles.MANIFESTS),
            "starts the control plane"),
        awaitOneMember(),
        AWAIT_API);
  }

  private Line awaitOneMember() {
    return new Line(
        "until [ \"$(%s member list | wc -l)\" -eq 1 ]; do sleep 5; done".formatted(etcdctl()),
        "waits until etcd lists only %s. That can take more than a minute, and errors are normal until then"
            .formatted(machine));
  }

  /** Returns where {@link #reset} leaves a copy of kubeadm's files. */
  String savedFiles() {
    return unused("/root/kubernetes." + RepairGuide.SAVED);
  }

  /** Returns the lines that reset the machine for a join. They delete nothing without a copy. */
  public List<Line> reset() {
    String usual = EtcdFlags.DEFAULT_DATA_DIR;
    return List.of(
        new Line(
            "cp -a %s %s".formatted(KubeadmFiles.DIRECTORY, savedFiles()),
            "a copy, since the reset deletes manifests and keys"),
        new Line(RESET, "this stops its pods, and leaves the data of etcd"),
        // The directory may be a mount point, which cannot be moved, and whose lost+found stops a
        // join too. With "member", the wildcard matches even if the data is gone.
        new Line(
            "mkdir -p %1$s/member %2$s && mv %1$s/* %2$s".formatted(usual, unused(usual + ".old")),
            "a join needs this directory empty"));
  }

  /**
   * Returns the line that deletes the etcd pods of lost machines. kubeadm finds the members of etcd
   * by their pods, which outlive a node by about a minute.
   */
  public static Line forgetPods(List<String> machines) {
    return new Line(
        machines.stream()
            .map(name -> quote("etcd-" + name))
            .collect(
                Collectors.joining(
                    " ", "kubectl delete pod -n kube-system --force --ignore-not-found ", "")),
        "or a join may call these lost members, and fail");
  }

  /** Returns the lines that let machines join as control planes, one after the other. */
  static List<String> join(List<String> machines) {
    var lines = new ArrayList<String>();
    lines.add("key=$(" + UPLOAD + " | tail -1)");
    lines.add("join=$(" + TOKEN + "$key)");
    machines.forEach(name -> lines.add("ssh %s $join".formatted(name)));
    return lines;
  }

  /** Returns the line that restarts the programs that cache objects, to empty their caches. */
  String restartCaches() {
    return cluster.hasStaticPods()
        ? "crictl stop $(crictl ps -q --name '^kube-(apiserver|controller-manager|scheduler)$')"
        : "systemctl restart kube-apiserver kube-controller-manager kube-scheduler";
  }

  static String quote(String word) {
    return DockerCommandLine.quote(word);
  }
}
