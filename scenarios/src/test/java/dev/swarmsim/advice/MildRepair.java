package dev.swarmsim.advice;

import static dev.swarmsim.advice.BrokenCluster.MINUTE;
import static dev.swarmsim.advice.BrokenCluster.SECOND;

import dev.swarmsim.simulator.container.files.FileStore;
import dev.swarmsim.simulator.machine.SimMachine;
import java.util.List;

/** Tries all repairs that destroy nothing, on each machine, without asking what is wrong. */
final class MildRepair {
  private static final String MANIFESTS = "/etc/kubernetes/manifests";

  private MildRepair() {}

  /** Keeps what a careful operator would have: each manifest as it was at first. */
  static void prepare(BrokenCluster cluster) {
    for (String name : cluster.stage.view().liveMembers()) {
      cluster.type(
          name,
          "cp -r "
              + MANIFESTS
              + " /srv/first && tar -cf /srv/first.tar -C /srv/first . && rm -r /srv/first",
          MINUTE);
    }
  }

  /**
   * etcd can start without its log, and vote again under its old id. That is no mild repair: it may
   * elect a leader that lacks committed writes.
   */
  private static boolean hasLostLog(BrokenCluster cluster, String name) {
    FileStore files = cluster.stage.cluster().access(name).orElseThrow().files().store();
    return files.isFile("/etc/kubernetes/admin.conf")
        && files.paths("/").stream()
            .noneMatch(path -> path.endsWith("/member/snap/db") && !path.startsWith("/run/"));
  }

  static void apply(BrokenCluster cluster) {
    List<String> names =
        cluster.stage.names().stream()
            .filter(name -> !cluster.gone.contains(name) && !hasLostLog(cluster, name))
            .toList();
    for (String name : names) {
      SimMachine machine = cluster.stage.cluster().infrastructure().machine(name);
      cluster.type(name, "heal all; resume %1$s; restart %1$s".formatted(name), MINUTE);
      if (cluster.isSwarm()) {
        cluster.type(
            name, "readdress %s --ip %s".formatted(name, machine.firstPlan().ip()), MINUTE);
      } else {
        cluster.type(
            name,
            "test -f /etc/kubernetes/admin.conf && test -f /srv/first.tar && rm -f %1$s/* && tar -xf /srv/first.tar -C %1$s; systemctl restart kubelet"
                .formatted(MANIFESTS),
            MINUTE);
      }
    }
    cluster.pass(5 * SECOND);
    for (String name : names) {
      for (String key : cluster.unlockKeys) {
        cluster.type(name, "docker swarm unlock <<< " + key, SECOND);
      }
    }
    cluster.pass(8 * MINUTE);
  }
}
