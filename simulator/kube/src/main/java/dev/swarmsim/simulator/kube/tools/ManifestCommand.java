package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.etcd.EtcdFlags;
import dev.swarmsim.simulator.kube.etcd.EtcdPod;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The step {@code etcd}, which stands for an edit of {@code /etc/kubernetes/manifests/etcd.yaml}.
 * The given flags are set, the others stay, and the kubelet restarts etcd.
 */
final class ManifestCommand {
  private static final long MAX_ELECTION_MILLIS = 50_000;

  private ManifestCommand() {}

  static CompletableFuture<?> edit(ToolRun run) {
    ToolLine line = run.line();
    line.requireNoOperand();
    EtcdPod pod = run.node().etcdPod();
    EtcdFlags flags = pod.flags().orElseGet(pod::defaultFlags);
    for (Map.Entry<String, String> given : line.flags().entrySet()) {
      flags =
          flags.values().containsKey(given.getKey())
              ? flags.with(given.getKey(), given.getValue())
              : flags;
    }
    check(run, flags);
    EtcdFlags written = flags;
    if (pod.flags().isEmpty()) {
      pod.certificates().renew();
    }
    run.cluster().restart(run.machine(), List.of(KubeNode.ETCD), () -> pod.install(written));
    run.print("etcd on %s restarts with the new flags".formatted(run.machine()));
    if (flags.isOn(EtcdFlags.FORCE)) {
      run.note("each start forces a new cluster, until you set --force-new-cluster=false");
    }
    return ToolRun.done();
  }

  /** Rejects what etcd rejects before it reads its data, so that a typo does not stop a member. */
  private static void check(ToolRun run, EtcdFlags flags) {
    long heartbeat = ToolLine.wholeNumber(EtcdFlags.HEARTBEAT, flags.text(EtcdFlags.HEARTBEAT));
    long election = ToolLine.wholeNumber(EtcdFlags.ELECTION, flags.text(EtcdFlags.ELECTION));
    if (heartbeat == 0) {
      throw new ToolException("--heartbeat-interval must be >0 (set to 0ms)");
    } else if (5 * heartbeat > election) {
      throw new ToolException(
          "--election-timeout[%dms] should be at least as 5 times as --heartbeat-interval[%dms]"
              .formatted(election, heartbeat));
    } else if (election > MAX_ELECTION_MILLIS) {
      throw new ToolException(
          "--election-timeout[%dms] is too long, and should be set less than %dms"
              .formatted(election, MAX_ELECTION_MILLIS));
    } else if (!flags.text(EtcdFlags.STATE).matches("new|existing")) {
      throw new ToolException(
          "invalid value \"%s\" for flag -initial-cluster-state: use new or existing"
              .formatted(flags.text(EtcdFlags.STATE)));
    } else if (flags.text(EtcdFlags.NAME).isEmpty() || flags.text(EtcdFlags.DATA_DIR).isEmpty()) {
      throw new ToolException("--name and --data-dir cannot be empty");
    }
    run.etcd().urls().cluster(flags.text(EtcdFlags.CLUSTER));
    run.etcd().urls().canonical(flags.text(EtcdFlags.PEER_URL));
  }
}
