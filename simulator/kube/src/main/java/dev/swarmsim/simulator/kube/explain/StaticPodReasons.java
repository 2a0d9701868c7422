package dev.swarmsim.simulator.kube.explain;

import dev.swarmsim.kubernetes.kubelet.StaticManifest;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.explain.Conclusion;
import dev.swarmsim.simulator.explain.Quantities;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.KubeadmNode;
import dev.swarmsim.simulator.kube.kubeadm.KubeadmFiles;
import dev.swarmsim.simulator.kube.kubeadm.ManifestDirectory;
import dev.swarmsim.simulator.kube.kubeadm.PlaneContainer;
import dev.swarmsim.simulator.kube.kubeadm.PlaneContainers;
import dev.swarmsim.simulator.kube.kubeadm.PlaneProgram;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Explains what keeps a kubelet from running the control plane: its own files, or the manifests.
 */
record StaticPodReasons(KubeSoftware cluster) {
  private Optional<KubeadmNode> running(String machine) {
    return Optional.ofNullable(cluster.node(machine))
        .filter(node -> node.host().machine().powered())
        .flatMap(KubeNode::kubeadm);
  }

  /** Returns a line for each program that does not run, or has been restarted. */
  Stream<String> describe() {
    var lines = new ArrayList<String>();
    for (String machine : cluster.controlPlanes()) {
      for (PlaneProgram program : PlaneProgram.values()) {
        running(machine)
            .flatMap(own -> own.containers().newest(program))
            .flatMap(StaticPodReasons::state)
            .ifPresent(
                state -> lines.add("%s on %s %s".formatted(program.command(), machine, state)));
      }
    }
    return lines.stream();
  }

  private static Optional<String> state(PlaneContainer container) {
    int restarts = container.instance().attempt();
    String count = restarts == 0 ? "" : ", after " + Quantities.count(restarts, "restart");
    if (!container.runs()) {
      return Optional.of(
          "has exited with %d%s%s"
              .formatted(
                  container.instance().exitCode(),
                  count,
                  container.error().isEmpty() ? "" : ": " + container.error()));
    }
    return container.isStopping()
        ? Optional.of("is being stopped" + count)
        : Optional.of("runs" + count).filter(any -> restarts > 0);
  }

  /** Returns the faults in the files of one machine. */
  Stream<Conclusion> conclusions(String machine) {
    Optional<KubeadmNode> own = running(machine);
    if (own.isEmpty()) {
      return Stream.empty();
    } else if (own.get().isControlPlane() && cluster.node(machine).isReplaced()) {
      return Stream.of(
          new Conclusion(
              machine + " is an empty machine, and no part of the cluster",
              "its kubelet has no configuration until kubeadm join writes one",
              "run there what kubeadm token create --print-join-command --certificate-key KEY"
                  + " prints"));
    } else if (own.get().kubeletError().isPresent()) {
      return Stream.of(
          new Conclusion(
              "the kubelet on %s exits at each start".formatted(machine),
              own.get().kubeletError().get(),
              "repair that file; journalctl -u kubelet shows the error"));
    } else if (cluster.node(machine).role() != KubeNode.Role.CONTROL_PLANE) {
      return Stream.empty();
    } else if (cluster.node(machine).host().machine().process(KubeNode.KUBELET).isEmpty()) {
      return Stream.of(
          new Conclusion(
              "the kubelet on %s does not run, so no program there is restarted, and no change of a manifest has an effect"
                  .formatted(machine),
              "the control plane consists of static pods",
              "systemctl start kubelet"));
    }
    return ofManifests(machine, own.get());
  }

  private Stream<Conclusion> ofManifests(String machine, KubeadmNode own) {
    var found = new ArrayList<Conclusion>();
    var pods = new TreeMap<String, Tree>();
    List<String> paths =
        own.manifests()
            .map(directory -> ManifestDirectory.manifestsIn(own.files(), directory))
            .orElse(List.of());
    for (String path : paths) {
      try {
        pods.put(path, ManifestDirectory.read(own.files(), path));
      } catch (IllegalArgumentException unusable) {
        found.add(
            new Conclusion(
                "the kubelet on %s cannot use %s".formatted(machine, path),
                unusable.getMessage(),
                "correct the file, or move it out of the directory"));
      }
    }
    for (PlaneProgram program : PlaneProgram.values()) {
      List<Map.Entry<String, Tree>> files =
          pods.entrySet().stream()
              .filter(
                  file ->
                      file.getValue().name().equals(program.command() + "-" + machine)
                          || runs(file.getValue(), program))
              .toList();
      if (files.size() > 1) {
        found.add(
            new Conclusion(
                "several manifests on %s have %s, and %s wins"
                    .formatted(machine, program.command(), files.getLast().getKey()),
                "a kubelet reads every file whose name does not begin with a dot",
                "move the copies out of the directory"));
      }
      if (!files.isEmpty()) {
        ofProgram(
                machine,
                own.containers(),
                program,
                files.getLast().getKey(),
                files.getLast().getValue())
            .ifPresent(found::add);
      } else if (!paths.contains(program.manifest())) {
        found.add(
            new Conclusion(
                "%s does not run on %s, because no manifest has it"
                    .formatted(program.command(), machine),
                "staticPodPath: "
                    + own.manifests().orElse("\"\"")
                    + ", in "
                    + KubeadmFiles.KUBELET_CONFIG,
                own.manifests().equals(Optional.of(KubeadmFiles.MANIFESTS))
                    ? "put %s back".formatted(program.manifest())
                    : "set it to %s, and restart the kubelet".formatted(KubeadmFiles.MANIFESTS)));
      }
    }
    ofData(machine, own).ifPresent(found::add);
    return found.stream();
  }

  /** A member keeps its open files, so a change of its directory shows only at its next start. */
  private Optional<Conclusion> ofData(String machine, KubeadmNode own) {
    return own.containers()
        .running(PlaneProgram.ETCD)
        .filter(any -> cluster.node(machine).etcdPod().hasReplacedFiles())
        .map(
            container ->
                new Conclusion(
                    "etcd on %s still uses its old files, which are no longer in its data directory"
                        .formatted(machine),
                    "a process keeps its open files, and a stopped kubelet stops no container",
                    "put the files back; or, to use what is there now, run crictl stop "
                        + container.id().substring(0, 13)));
  }

  private static boolean runs(Tree pod, PlaneProgram program) {
    return pod.trees("spec.containers").stream()
        .anyMatch(one -> PlaneProgram.inImage(one.text("image")).equals(Optional.of(program)));
  }

  private Optional<Conclusion> ofProgram(
      String machine, PlaneContainers containers, PlaneProgram program, String path, Tree pod) {
    String image = pod.trees("spec.containers").getFirst().text("image");
    Optional<String> cause =
        !runs(pod, program) || !PlaneContainers.pullError(image).isEmpty()
            ? Optional.of("the image " + image + " does not have it")
            : containers
                .newest(program)
                .filter(one -> one.pod().uid().equals(pod.uid()))
                .flatMap(containers.health()::faultOf)
                .or(
                    () ->
                        cluster
                            .objects()
                            .find(ApiKind.NODE, "", machine)
                            .flatMap(node -> StaticManifest.shortage(node, pod)));
    return cause.map(
        text ->
            new Conclusion(
                "%s on %s cannot work with its manifest".formatted(program.command(), machine),
                text,
                "correct " + path + ", or the file that it names"));
  }
}
