package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.kubernetes.etcd.EtcdPeer;
import dev.swarmsim.kubernetes.etcd.MemberChange;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.etcd.EtcdMember;
import dev.swarmsim.simulator.kube.etcd.EtcdPod;
import dev.swarmsim.simulator.machine.CommandConsole;
import dev.swarmsim.simulator.machine.UnconfiguredService;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * {@code kubeadm reset}. It wipes the machine's part of the cluster even if it cannot remove its
 * member of etcd, and it never deletes the node.
 */
final class KubeadmReset {
  private static final String REMOVAL = "remove-etcd-member";

  private KubeadmReset() {}

  static CompletableFuture<?> run(ToolRun run) {
    run.line().requireNoOperand();
    String skipped = run.line().text("skip-phases", "");
    if (!skipped.isEmpty() && !Stream.of(skipped.split(",", -1)).allMatch(REMOVAL::equals)) {
      throw ToolException.lacking(
          "swarmsim can skip only the phase %s, not \"%s\"".formatted(REMOVAL, skipped));
    } else if (!run.line().isOn("force") && !isConfirmed(run)) {
      run.print("[reset] Are you sure you want to proceed? [y/N]: ");
      run.note("nothing can be typed here; add --force");
      throw new ToolException("aborted reset operation");
    }
    run.print("[preflight] Running pre-flight checks");
    KubeNode node = run.node();
    boolean isMember =
        node.role() == KubeNode.Role.CONTROL_PLANE && node.etcdPod().flags().isPresent();
    return (isMember && skipped.isEmpty() ? leaveEtcd(run) : ToolRun.done())
        .thenRun(() -> cleanUp(run, !skipped.isEmpty()));
  }

  private static boolean isConfirmed(ToolRun run) {
    return run.site()
        .console()
        .flatMap(CommandConsole::input)
        .filter(answer -> answer.matches("(?is)y(es)?(\n.*)?"))
        .isPresent();
  }

  private static CompletableFuture<Void> leaveEtcd(ToolRun run) {
    // With an expired certificate of its own, no server accepts it.
    var cluster =
        new KubeadmClient(
            run,
            run.node().etcdPod().certificates().areValid()
                ? run.cluster().controlPlanes()
                : List.of());
    cluster.announceConfiguration("reset");
    return KubeadmClient.wrapped(
            "Unable to fetch the kubeadm-config ConfigMap from cluster",
            cluster.readConfiguration())
        .thenCompose(_ ->
            KubeadmClient.wrapped(
                "Failed to remove etcd member",
                run.retry(
                    KubeadmClient.ETCD_NANOS,
                    () ->
                        cluster.etcd().read().thenCompose(member -> remove(run, cluster, member)))))
        .exceptionally(failure -> {
          run.warn("[reset] " + ToolException.message(failure));
          run.advise(
              "if etcd still lists the member of %s, remove it with etcdctl"
                  .formatted(run.machine()));
          return null;
        });
  }

  /** The only member is not removed. */
  private static CompletableFuture<Void> remove(
      ToolRun run, KubeadmClient cluster, EtcdMember member) {
    String url = run.etcd().urls().peerUrl(run.machine());
    List<EtcdPeer> members = member.table().members();
    return members.stream()
        .filter(peer -> peer.peerUrl().equals(url) && members.size() > 1)
        .findFirst()
        .map(peer -> cluster.etcd().change(MemberChange.Kind.REMOVE, peer).thenRun(() -> {}))
        .orElseGet(ToolRun::done);
  }

  /**
   * The phase that removes the member also deletes its data. Without static pods no command could
   * do that later, so there the data always goes.
   */
  private static void cleanUp(ToolRun run, boolean skipsEtcd) {
    Consumer<EtcdPod> uninstall =
        skipsEtcd && run.cluster().hasStaticPods() ? EtcdPod::removeManifest : EtcdPod::uninstall;
    KubeNode node = run.node();
    run.print("[reset] Stopping the kubelet service");
    run.print(
        "[reset] Deleting contents of directories: [/etc/kubernetes/manifests /var/lib/kubelet"
            + " /etc/kubernetes/pki]");
    run.cluster()
        .restart(
            run.machine(),
            node.programs(),
            () -> {
              node.unconfiguredService().ifPresent(UnconfiguredService::stop);
              var _ = node.host().powerOff();
              run.etcd().find(run.machine()).ifPresent(uninstall);
              run.cluster().assign(run.machine(), KubeNode.Role.NONE);
            });
  }
}
