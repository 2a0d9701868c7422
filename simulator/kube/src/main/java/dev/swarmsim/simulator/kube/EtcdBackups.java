package dev.swarmsim.simulator.kube;

import dev.swarmsim.simulator.kube.etcd.DatabaseCopy;
import dev.swarmsim.simulator.kube.etcd.EtcdException;
import dev.swarmsim.simulator.kube.etcd.EtcdFiles;
import dev.swarmsim.simulator.kube.etcd.EtcdFlags;
import dev.swarmsim.simulator.kube.etcd.EtcdPod;
import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.Injection;
import java.util.List;

/**
 * The faults {@code backup} and {@code restore}, which stand for the usual commands. A backup is a
 * snapshot file, so etcdctl and etcdutl can use the same names.
 */
record EtcdBackups(KubeSoftware cluster) {
  private record Copied(String what, long revision) implements FaultEffect {
    @Override
    public String describe() {
      return "%s, at revision %d".formatted(what, revision);
    }
  }

  /** Copies the database of a machine, whether its member runs or not. */
  void backUp(String machine, String name, Injection injection) {
    try {
      requireAccess(machine);
      DatabaseCopy copy =
          cluster
              .etcd()
              .find(machine)
              .flatMap(
                  pod -> pod.flags().flatMap(flags -> pod.copy(flags.text(EtcdFlags.DATA_DIR))))
              .orElseThrow(() ->
                  new EtcdException(
                      machine
                          + " has no data of etcd; only control planes store the cluster's"
                          + " state"));
      cluster.etcd().snapshots().save(name, copy);
      cluster.events().publish(listener -> listener.saved(name, copy::revision));
      report(injection, "the data of etcd on %s is saved as \"%s\"".formatted(machine, name), copy);
    } catch (EtcdException failed) {
      injection.miss(machine, failed.getMessage());
    }
  }

  /**
   * Makes a machine the control plane of a cluster of one member with a new token, and restarts its
   * programs. The revision is not bumped, and other machines are not touched.
   */
  void restore(String machine, String name, Injection injection) {
    try {
      requireAccess(machine);
      DatabaseCopy copy =
          cluster
              .etcd()
              .snapshots()
              .find(name)
              .or(() -> cluster.etcd().pod(machine).database(name).map(EtcdFiles.Database::copy))
              .orElseThrow(() -> missing(name));
      KubeNode node = cluster.node(machine);
      EtcdPod pod = node.etcdPod();
      String directory = EtcdFlags.DEFAULT_DATA_DIR + "-restored-" + cluster.etcd().nextNumber();
      EtcdFlags flags =
          pod.defaultFlags().with(EtcdFlags.TOKEN, directory).with(EtcdFlags.DATA_DIR, directory);
      pod.restore(name, copy, flags, 0);
      report(injection, "\"%s\" replaces the data of etcd on %s".formatted(name, machine), copy);
      if (node.role() != KubeNode.Role.CONTROL_PLANE || node.isReplaced()) {
        pod.certificates().renew();
      }
      cluster.restart(
          machine,
          List.of(
              KubeNode.ETCD,
              KubeNode.API_SERVER,
              KubeNode.CONTROLLER_MANAGER,
              KubeNode.SCHEDULER,
              KubeNode.KUBELET),
          () -> {
            pod.uninstall();
            pod.install(flags);
            cluster.assign(machine, KubeNode.Role.CONTROL_PLANE);
          });
    } catch (EtcdException failed) {
      injection.miss(machine, failed.getMessage());
    }
  }

  private void requireAccess(String machine) {
    cluster
        .node(machine)
        .inaccessible()
        .ifPresent(reason -> {
          throw new EtcdException(reason);
        });
  }

  private EtcdException missing(String name) {
    List<String> names = cluster.etcd().snapshots().names();
    return new EtcdException(
        "there is no backup \"%s\"; %s"
            .formatted(
                name,
                names.isEmpty()
                    ? "make one with the step \"backup\""
                    : "the backups are: " + String.join(", ", names)));
  }

  private static void report(Injection injection, String what, DatabaseCopy copy) {
    injection.log(what);
    injection.add(new Copied(what, copy.store().revision()));
  }
}
