package dev.swarmsim.simulator.kube.repair;

import static dev.swarmsim.simulator.kube.repair.EtcdCommands.quote;

import dev.swarmsim.kubernetes.kubelet.StaticManifest;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.KubeadmNode;
import dev.swarmsim.simulator.kube.kubeadm.KubeadmFiles;
import dev.swarmsim.simulator.kube.kubeadm.ManifestDirectory;
import dev.swarmsim.simulator.kube.kubeadm.PlaneContainers;
import dev.swarmsim.simulator.kube.kubeadm.PlaneProgram;
import dev.swarmsim.simulator.kube.kubeadm.StaticPodFile;
import dev.swarmsim.simulator.run.explain.Conclusion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the faults in the files from which a kubelet runs the control plane, each with the commands
 * that correct it. It needs no running program, so it also works for a machine that is off.
 */
public final class ManifestFaults {
  /** A fault, and the lines that correct it on its machine; none if no command is known. */
  public record Fault(Conclusion conclusion, String goal, List<String> lines) {}

  private final KubeSoftware cluster;
  private final String machine;
  private final KubeadmNode own;
  private final KubeadmFiles files;
  private final EtcdCommands commands;
  private final List<Fault> faults = new ArrayList<>();

  /** The manifest of etcd once the faults are corrected. */
  private Optional<StaticPodFile> etcd = Optional.empty();

  private String etcdPath = PlaneProgram.ETCD.manifest();

  /** Reads the files of a machine of a cluster with static pods. */
  public ManifestFaults(KubeSoftware cluster, String machine) {
    this.cluster = cluster;
    this.machine = machine;
    this.own = cluster.node(machine).kubeadm().orElseThrow();
    this.files = own.files();
    this.commands = new EtcdCommands(cluster, machine);
    if (own.kubeletError().isPresent()) {
      add(
          new Conclusion(
              "the kubelet on %s exits at each start".formatted(machine),
              own.kubeletError().get(),
              "repair that file; journalctl -u kubelet shows the error"),
          "",
          List.of());
    } else if (own.isControlPlane() && !files.displacedCredentials().isEmpty()) {
      files.displacedCredentials().forEach(this::addDisplaced);
    } else if (own.isControlPlane()) {
      read();
    }
  }

  public List<Fault> faults() {
    return List.copyOf(faults);
  }

  /** Returns the manifest that etcd has after the corrections; empty if there is no usable one. */
  Optional<StaticPodFile> etcd() {
    return etcd;
  }

  /** Returns the path of the manifest from {@link #etcd()}. */
  String etcdPath() {
    return etcdPath;
  }

  private void add(Conclusion conclusion, String goal, List<String> lines) {
    faults.add(new Fault(conclusion, goal, lines));
  }

  private void addDisplaced(String path, String found) {
    add(
        new Conclusion(
            "the control plane on %s cannot start without %s".formatted(machine, path),
            "that file is now " + found,
            "put it back"),
        "put " + path + " back",
        List.of("cp %s %s".formatted(quote(found), path), "systemctl restart kubelet"));
  }

  private void read() {
    var pods = new TreeMap<String, Tree>();
    var unusable = new TreeMap<String, String>();
    String directory = own.manifests().orElse("");
    for (String path :
        directory.isEmpty() ? List.<String>of() : ManifestDirectory.manifestsIn(files, directory)) {
      try {
        pods.put(path, ManifestDirectory.read(files, path));
      } catch (IllegalArgumentException error) {
        unusable.put(path, error.getMessage());
      }
    }
    if (!directory.equals(KubeadmFiles.MANIFESTS) && pods.isEmpty()) {
      addWrongDirectory(directory);
      return;
    }
    for (PlaneProgram program : PlaneProgram.values()) {
      List<String> paths =
          pods.keySet().stream()
              .filter(path ->
                  pods.get(path).name().equals(program.command() + "-" + machine)
                      || StaticPodFile.runs(pods.get(path), program))
              .toList();
      Optional<String> error = Optional.ofNullable(unusable.get(program.manifest()));
      if (!paths.isEmpty()) {
        check(program, paths, pods);
      } else if (error.isPresent()) {
        unusable.remove(program.manifest());
        replace(program, program.manifest(), cannotUse(program.manifest(), error.get()));
      } else {
        add(missing(program), "put %s back".formatted(fileName(program)), install(program));
      }
    }
    unusable.forEach((path, error) ->
        add(cannotUse(path, error), "move " + path + " away", List.of(moveAway(path))));
  }

  private static String fileName(PlaneProgram program) {
    return program.command() + ".yaml";
  }

  private Conclusion cannotUse(String path, String error) {
    return new Conclusion(
        "the kubelet on %s cannot use %s".formatted(machine, path),
        error,
        "correct the file, or move it out of the directory");
  }

  private Conclusion missing(PlaneProgram program) {
    return new Conclusion(
        "%s does not run on %s, because no manifest has it".formatted(program.command(), machine),
        "staticPodPath: %s, in %s"
            .formatted(own.manifests().orElse("\"\""), KubeadmFiles.KUBELET_CONFIG),
        "put %s back".formatted(program.manifest()));
  }

  private void addWrongDirectory(String directory) {
    add(
        new Conclusion(
            "the control plane does not run on %s, because no manifest has it".formatted(machine),
            "staticPodPath: %s, in %s"
                .formatted(directory.isEmpty() ? "\"\"" : directory, KubeadmFiles.KUBELET_CONFIG),
            "set it to %s, and restart the kubelet".formatted(KubeadmFiles.MANIFESTS)),
        "correct staticPodPath",
        List.of(
            "sed -i '/^staticPodPath:/d' " + KubeadmFiles.KUBELET_CONFIG,
            "echo 'staticPodPath: %s' >> %s"
                .formatted(KubeadmFiles.MANIFESTS, KubeadmFiles.KUBELET_CONFIG),
            "systemctl restart kubelet"));
  }

  /** Checks the manifests that run one program. Of several, the kubelet runs the last. */
  private void check(PlaneProgram program, List<String> paths, Map<String, Tree> pods) {
    String kept = paths.contains(program.manifest()) ? program.manifest() : paths.getLast();
    if (paths.size() > 1) {
      add(
          new Conclusion(
              "several manifests on %s have %s, and %s wins"
                  .formatted(machine, program.command(), paths.getLast()),
              "a kubelet reads every file whose name does not begin with a dot",
              "move the copies out of the directory"),
          "move the copies of %s away".formatted(fileName(program)),
          paths.stream().filter(path -> !path.equals(kept)).map(this::moveAway).toList());
    }
    Optional<String> cause = faultOf(program, pods.get(kept));
    if (cause.isPresent()) {
      replace(
          program,
          kept,
          new Conclusion(
              "%s on %s cannot work with its manifest".formatted(program.command(), machine),
              cause.get(),
              "correct " + kept + ", or the file that it names"));
    } else if (program == PlaneProgram.ETCD) {
      etcd = Optional.of(new StaticPodFile(files, program, pods.get(kept)));
      etcdPath = kept;
    }
  }

  private Optional<String> faultOf(PlaneProgram program, Tree pod) {
    PlaneContainers containers = own.containers();
    return new StaticPodFile(files, program, pod)
        .fault()
        .or(() ->
            containers
                .newest(program)
                .filter(one -> one.pod().uid().equals(pod.uid()))
                .flatMap(containers.health()::faultOf))
        .or(() ->
            cluster
                .objects()
                .find(ApiKind.NODE, "", machine)
                .flatMap(node -> StaticManifest.shortage(node, pod)));
  }

  private void replace(PlaneProgram program, String path, Conclusion conclusion) {
    var lines = new ArrayList<>(install(program));
    if (!lines.isEmpty()) {
      lines.addFirst(moveAway(path) + "  # only this copy keeps your changes");
    }
    add(conclusion, "replace " + fileName(program), lines);
  }

  private String moveAway(String path) {
    String target = commands.unused("/root" + path.substring(path.lastIndexOf('/')) + ".broken");
    return "mv %s %s".formatted(quote(path), quote(target));
  }

  /** Returns the line that gives a program a manifest; none if even kubeadm's would fail. */
  private List<String> install(PlaneProgram program) {
    for (String path : files.host().store().paths("/")) {
      Optional<StaticPodFile> found = stored(program, path);
      if (found.isPresent()) {
        installed(found.get());
        return List.of("mv %s %s".formatted(quote(path), program.manifest()));
      }
    }
    var fresh =
        new StaticPodFile(
            files,
            program,
            files.manifest(program, cluster.node(machine).etcdPod().defaultFlags()));
    if (fresh.fault().isPresent()) {
      return List.of();
    }
    installed(fresh);
    String phase =
        program == PlaneProgram.ETCD
            ? "etcd local"
            : "control-plane " + program.command().replace("kube-", "");
    return List.of(
        "kubeadm init phase %s  # on a real cluster, add --config with the file that created it"
            .formatted(phase));
  }

  private void installed(StaticPodFile manifest) {
    if (manifest.program() == PlaneProgram.ETCD) {
      etcd = Optional.of(manifest);
    }
  }

  /** Returns the manifest at a path if it works and lies outside the kubelet's directory. */
  private Optional<StaticPodFile> stored(PlaneProgram program, String path) {
    if (ManifestDirectory.isManifest(KubeadmFiles.MANIFESTS, path)
        || !path.substring(path.lastIndexOf('/') + 1).contains(program.command())
        || files.read(path).isEmpty()) {
      return Optional.empty();
    }
    try {
      var check = new StaticPodFile(files, program, ManifestDirectory.read(files, path));
      return check.fault().isEmpty() ? Optional.of(check) : Optional.empty();
    } catch (IllegalArgumentException noManifest) {
      return Optional.empty();
    }
  }
}
