package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.etcd.EtcdFlags;
import dev.swarmsim.simulator.kube.etcd.EtcdPod;
import dev.swarmsim.simulator.kube.kubeadm.PlaneProgram;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The step {@code etcd}, which stands for an edit of {@code /etc/kubernetes/manifests/etcd.yaml}.
 * The given flags are set, the others stay, and the kubelet restarts etcd.
 */
final class ManifestCommand {
  private ManifestCommand() {}

  static CompletableFuture<?> edit(ToolRun run) {
    ToolLine line = run.line();
    line.requireNoOperand();
    boolean isStaticPod = run.node().isStaticPod(KubeNode.ETCD);
    if (isStaticPod && run.site().isTyped()) {
      throw ToolException.lacking(
          "swarmsim does not start etcd by hand on a control plane, where it is a static pod; edit"
              + " "
              + PlaneProgram.ETCD.manifest());
    }
    if (run.checksCredentials()) {
      requireTls(line);
    }
    EtcdPod pod = run.node().etcdPod();
    EtcdFlags flags = pod.flags().orElseGet(pod::defaultFlags);
    for (Map.Entry<String, String> given : line.flags().entrySet()) {
      flags =
          flags.values().containsKey(given.getKey())
              ? flags.with(given.getKey(), given.getValue())
              : flags;
    }
    // etcd's own default, to which etcdutl restores without --data-dir.
    String byName = line.text(EtcdFlags.DATA_DIR, line.text(EtcdFlags.NAME, "") + ".etcd");
    if (!byName.isEmpty()
        && (line.flags().containsKey(EtcdFlags.DATA_DIR) || pod.hasData(run.hostPath(byName)))) {
      flags = flags.with(EtcdFlags.DATA_DIR, run.hostPath(byName));
    }
    flags.check(run.etcd().urls());
    EtcdFlags written = flags;
    if (pod.flags().isEmpty()) {
      pod.certificates().renew();
    }
    // A kubelet restarts a static pod by itself, unless its manifest is the same.
    boolean kills = !isStaticPod || pod.flags().equals(Optional.of(written));
    run.cluster()
        .restart(
            run.machine(), kills ? List.of(KubeNode.ETCD) : List.of(), () -> pod.install(written));
    run.print("etcd on %s restarts with the new flags".formatted(run.machine()));
    if (line.flags().containsKey(EtcdFlags.CLUSTER)) {
      run.etcd()
          .urls()
          .cluster(flags.text(EtcdFlags.CLUSTER))
          .values()
          .forEach(url -> MemberCommands.noteIfUnreachable(run, url));
    }
    if (run.checksCredentials()) {
      run.note("it runs in the background, with valid certificates; explain etcd shows its state");
    }
    if (flags.isOn(EtcdFlags.FORCE)) {
      run.note("each start forces a new cluster, until you set --force-new-cluster=false");
    }
    return ToolRun.done();
  }

  /** Real members without TLS reach each other, and simulated ones would not. */
  private static void requireTls(ToolLine line) {
    line.flags()
        .forEach((flag, value) -> {
          if (flag.matches("initial-cluster|.*-(peer|client)-urls") && value.contains("http://")) {
            throw ToolException.lacking(
                "swarmsim does not simulate etcd without TLS; write https:// in --%s, and in the URLs of a restore or a new member"
                    .formatted(flag));
          }
        });
  }
}
