package dev.swarmsim.simulator.advice.kube.recovery;

import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.recovery.RecoveryResult;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.kube.etcd.EtcdFiles;
import dev.swarmsim.simulator.kube.etcd.EtcdFlags;
import dev.swarmsim.simulator.kube.repair.EtcdCommands;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Target;
import java.util.List;
import java.util.stream.Stream;

/**
 * The steps of each way back to a quorum, for the files and static pods of kubeadm. Each command
 * runs in the shell of the copy, as it is shown.
 */
final class EtcdRoutes {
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
    type(commands(base).force(dataDirectory(base)));
    return rebuild();
  }

  RecoveryResult restore() {
    prepare();
    String directory = dataDirectory(base);
    type(commands(base).stop());
    attempt.instruct(
        "if you have tried to force a new cluster, restore %s.before/member/snap/db instead"
            .formatted(directory));
    attempt.instruct("to restore a backup, give its file instead, and leave out --skip-hash-check");
    type(commands(base).restore(directory + EtcdFiles.DATABASE, false, directory));
    return rebuild();
  }

  private EtcdCommands commands(String machine) {
    return new EtcdCommands(attempt.software(), machine);
  }

  private void type(List<EtcdCommands.Line> lines) {
    lines.forEach(line -> attempt.type(base, line.comment(), line.command()));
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
    attempt.type(
        base,
        "its address, such as a load balancer, must lead to " + base,
        "export KUBECONFIG=/etc/kubernetes/admin.conf");
  }

  /** Removes the lost control planes, and joins the surviving ones to the new cluster. */
  private RecoveryResult rebuild() {
    down.stream()
        .filter(this::isNode)
        .forEach(
            lost -> attempt.deleteNode(base, lost, "its pods are replaced about a minute later"));
    for (String other : others) {
      attempt.instruct(
          "etcd on %s belongs to the old cluster. Keep its data, which may have writes that %s lacks"
              .formatted(other, base));
      commands(other).reset().forEach(line -> attempt.type(other, line.comment(), line.command()));
      if (isNode(other)) {
        attempt.deleteNode(base, other, "a node that is Ready cannot join again");
      }
    }
    List<String> former = Stream.concat(down.stream(), others.stream()).toList();
    if (!former.isEmpty()) {
      type(List.of(EtcdCommands.forgetPods(former)));
    }
    for (String other : others) {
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
    attempt.show(EtcdCommands.UPLOAD, "on " + base + ": prints KEY");
    attempt.show(EtcdCommands.TOKEN + "KEY", "on " + base + ": prints the next command");
    attempt.show("kubeadm join ... --control-plane", comment);
  }

  private void join(List<String> machines) {
    String command = attempt.run(base, EtcdCommands.TOKEN + attempt.run(base, EtcdCommands.UPLOAD));
    machines.forEach(machine -> attempt.run(machine, command));
  }

  private boolean isNode(String machine) {
    return attempt.software().objects().find(ApiKind.NODE, "", machine).isPresent();
  }
}
