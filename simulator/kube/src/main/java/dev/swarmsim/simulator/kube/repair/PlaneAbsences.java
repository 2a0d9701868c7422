package dev.swarmsim.simulator.kube.repair;

import static dev.swarmsim.simulator.kube.repair.EtcdCommands.quote;

import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.etcd.EtcdFlags;
import dev.swarmsim.simulator.kube.kubeadm.PlaneContainers;
import dev.swarmsim.simulator.kube.kubeadm.PlaneProgram;
import dev.swarmsim.simulator.kube.kubeadm.StaticPodFile;
import dev.swarmsim.simulator.run.explain.Conclusion;
import dev.swarmsim.simulator.run.repair.Absence;
import dev.swarmsim.simulator.run.repair.RepairStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds why a control plane does not run etcd on its data directory, or serves no clients. */
record PlaneAbsences(
    KubeSoftware cluster, String machine, Function<String, ManifestFaults> faults) {
  private static final String RESTART_KUBELET = "systemctl restart kubelet";

  private KubeNode node() {
    return cluster.node(machine);
  }

  private Absence absence(String state, String goal, List<String> lines) {
    return lines.isEmpty()
        ? new Absence(state)
        : new Absence(state, RepairStep.mild(goal, machine, lines.toArray(String[]::new)));
  }

  /** Returns the problems that prevent a start: in its address, its certificates and its files. */
  List<Absence> before(String directory) {
    var found = new ArrayList<Absence>();
    ofAddress().ifPresent(found::add);
    if (!node().etcdPod().certificates().areValid()) {
      found.add(
          absence(
              "has certificates that have expired",
              "renew the certificates of %s",
              List.of("kubeadm certs renew all", restartAll())));
    }
    found.addAll(node().isStaticPod(KubeNode.ETCD) ? ofManifests(directory) : ofFlags(directory));
    return found;
  }

  /** Returns whether its etcd would start with this data directory. */
  boolean leadsTo(String directory) {
    Optional<EtcdFlags> flags =
        node().isStaticPod(KubeNode.ETCD)
            ? faults.apply(machine).etcd().map(StaticPodFile::etcdFlags).or(node().etcdPod()::flags)
            : node().etcdPod().flags();
    return flags.filter(own -> own.text(EtcdFlags.DATA_DIR).equals(directory)).isPresent();
  }

  private String restartAll() {
    return cluster.hasStaticPods()
        ? "crictl ps -q --name '^(etcd|kube-(apiserver|controller-manager|scheduler))$' | xargs -r"
            + " crictl stop"
        : "systemctl restart etcd kube-apiserver kube-controller-manager kube-scheduler";
  }

  Optional<Absence> ofAddress() {
    String first = node().host().machine().plan().ip();
    return cluster.network().machine(first).filter(host -> host == node().host()).isPresent()
        ? Optional.empty()
        : Optional.of(
            absence(
                "has a new address, but its peers call the old one",
                "give %s its old address back",
                List.of("readdress %s --ip %s".formatted(machine, first))));
  }

  private List<Absence> ofFlags(String directory) {
    var found = new ArrayList<Absence>();
    Optional<EtcdFlags> flags = node().etcdPod().flags();
    var words = new ArrayList<String>();
    if (flags.filter(own -> own.isOn(EtcdFlags.FORCE)).isPresent()) {
      words.add("--force-new-cluster=false");
    }
    if (flags.filter(own -> own.text(EtcdFlags.DATA_DIR).equals(directory)).isEmpty()) {
      words.add("--data-dir " + quote(directory));
    }
    if (!words.isEmpty()) {
      found.add(
          absence(
              "needs other flags for etcd, whose data is in " + directory,
              "correct the flags of etcd on %s",
              List.of("etcd " + String.join(" ", words))));
    }
    return found;
  }

  private List<Absence> ofManifests(String directory) {
    var manifests = faults.apply(machine);
    var found = new ArrayList<Absence>();
    for (ManifestFaults.Fault fault : manifests.faults()) {
      Conclusion why = fault.conclusion();
      found.add(
          absence(
              "has a fault: %s (%s)".formatted(why.effect(), why.setting()),
              fault.goal() + " on %s",
              fault.lines()));
    }
    List<Absence> ofEtcd =
        manifests
            .etcd()
            .map(etcd -> ofEtcd(etcd, manifests.etcdPath(), directory))
            .orElse(List.of());
    found.addAll(ofEtcd);
    if (!manifests.faults().isEmpty() && !ofEtcd.isEmpty()) {
      // Otherwise etcd would start between the two corrections, with the wrong data or flag.
      found.addFirst(absence("", "stop the kubelet on %s", List.of("systemctl stop kubelet")));
      found.add(absence("", "start the kubelet on %s again", List.of("systemctl start kubelet")));
    }
    return found;
  }

  private List<Absence> ofEtcd(StaticPodFile manifest, String path, String directory) {
    var found = new ArrayList<Absence>();
    EtcdFlags flags = manifest.etcdFlags();
    if (flags.isOn(EtcdFlags.FORCE)) {
      found.add(
          absence(
              "has --force-new-cluster in etcd.yaml, so each start removes all other members",
              "take --force-new-cluster out on %s",
              List.of(EtcdCommands.UNFORCE + quote(path))));
    }
    if (!flags.text(EtcdFlags.DATA_DIR).equals(directory)) {
      found.add(
          absence(
              "has its data in %s, so etcd.yaml must lead there".formatted(directory),
              "lead etcd on %s to its data",
              redirect(manifest, path, directory)));
    }
    return found;
  }

  /**
   * Returns the lines that point etcd's manifest to a directory. {@code --data-dir} is a path in
   * the container, which the volume etcd-data maps to a path on the machine.
   */
  private static List<String> redirect(StaticPodFile manifest, String path, String directory) {
    if (manifest.dataMount().isEmpty() || manifest.dataVolume().isEmpty()) {
      return List.of();
    }
    String mount = manifest.dataMount().get();
    String volume = manifest.dataVolume().get();
    if (!(mount + volume + directory).matches("[\\w./-]+")) {
      return List.of();
    }
    String script =
        "s#--data-dir=.*#--data-dir=%s#".formatted(mount)
            + (volume.equals(directory)
                ? ""
                : "; s# path: %s$# path: %s#".formatted(volume, directory));
    return List.of(
        "sed -i '%s' %s".formatted(script, quote(path)),
        "sleep 20  # time for an etcd with the wrong directory to end");
  }

  /** Returns why its programs fail or wait, although its files are correct. */
  Optional<Absence> ofPrograms(boolean hasQuorum) {
    if (!node().host().machine().powered()) {
      return Optional.empty();
    } else if (!node().isStaticPod(KubeNode.ETCD)) {
      return node().hasFailed()
          ? Optional.of(
              absence(
                  "has an etcd that has exited"
                      + node().etcdExit().map(why -> ": " + why).orElse(""),
                  "restart etcd on %s",
                  List.of("systemctl restart etcd")))
          : Optional.empty();
    }
    PlaneContainers containers = node().kubeadm().orElseThrow().containers();
    // Without a quorum, all programs but etcd are bound to fail.
    return Stream.of(PlaneProgram.values())
        .filter(program -> hasQuorum || program == PlaneProgram.ETCD)
        .filter(program -> containers.running(program).isEmpty())
        .findFirst()
        .filter(_ -> node().isLive(KubeNode.KUBELET))
        .map(program ->
            absence(
                "waits up to five minutes until its kubelet starts %s".formatted(program.command()),
                "end that wait on %s",
                List.of(RESTART_KUBELET)));
  }
}
