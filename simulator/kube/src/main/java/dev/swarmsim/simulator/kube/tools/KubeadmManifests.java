package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.kubeadm.KubeadmFiles;
import dev.swarmsim.simulator.kube.kubeadm.PlaneProgram;
import dev.swarmsim.simulator.kubectl.text.GoYaml;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The phases of {@code kubeadm init} that write the manifests of a control plane again. */
final class KubeadmManifests {
  private KubeadmManifests() {}

  static CompletableFuture<?> etcd(ToolRun run) {
    run.line().requireNoOperand();
    write(run, PlaneProgram.ETCD);
    run.print(
        "[etcd] Creating static Pod manifest for local etcd in \"%s\""
            .formatted(KubeadmFiles.MANIFESTS));
    return ToolRun.done();
  }

  static CompletableFuture<?> controlPlane(ToolRun run) {
    String phase = run.line().operand("name all, apiserver, controller-manager or scheduler");
    List<PlaneProgram> programs =
        Stream.of(PlaneProgram.API_SERVER, PlaneProgram.CONTROLLER_MANAGER, PlaneProgram.SCHEDULER)
            .filter(one -> phase.equals("all") || one.command().equals("kube-" + phase))
            .toList();
    if (programs.isEmpty()) {
      throw new ToolException(
          "unknown command \"%s\" for \"kubeadm init phase control-plane\"".formatted(phase));
    }
    programs.forEach(program -> write(run, program));
    if (phase.equals("all")) {
      run.print("[control-plane] Using manifest folder \"%s\"".formatted(KubeadmFiles.MANIFESTS));
    }
    programs.forEach(one ->
        run.print(
            "[control-plane] Creating static Pod manifest for \"%s\"".formatted(one.command())));
    return ToolRun.done();
  }

  private static void write(ToolRun run, PlaneProgram program) {
    KubeNode node = run.node();
    if (!node.isStaticPod(program.command()) || node.isReplaced()) {
      throw ToolException.lacking(
          "swarmsim simulates this phase only on a control plane with static pods that has"
              + " joined");
    }
    KubeadmFiles files = node.kubeadm().orElseThrow().files();
    files.write(
        program.manifest(), GoYaml.of(files.manifest(program, node.etcdPod().defaultFlags())));
  }
}
