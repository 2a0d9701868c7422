package dev.swarmsim.simulator.kube.repair;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.etcd.EtcdFiles;
import dev.swarmsim.simulator.kube.etcd.EtcdFlags;
import dev.swarmsim.simulator.kube.etcd.EtcdPod;
import dev.swarmsim.simulator.kube.etcd.SnapshotFiles;
import dev.swarmsim.simulator.kube.etcd.StoredDatabase;
import dev.swarmsim.simulator.run.quorum.RaftGroupTable;
import dev.swarmsim.simulator.run.repair.DataCopy;
import dev.swarmsim.simulator.run.repair.DataVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds each copy of etcd's data: data directories, files of snapshots, and named backups. */
final class EtcdCopies {
  private final List<DataCopy> all = new ArrayList<>();

  /** The copies that are snapshots, with a checksum. Never iterated, so order does not matter. */
  private final Set<DataCopy> snapshots = new HashSet<>();

  EtcdCopies(KubeSoftware cluster, RaftGroupTable groups) {
    var resumable = new ResumableDirectories(cluster, groups);
    for (KubeNode node : cluster.nodes()) {
      String name = node.host().name();
      cluster.etcd().find(name).ifPresent(pod -> addDirectories(node, pod, resumable));
      if (cluster.hasStaticPods()) {
        for (StoredDatabase file : cluster.etcd().copiesIn(node.host().files().store())) {
          if (all.stream()
              .noneMatch(one ->
                  one.machine().equals(name)
                      && file.path().equals(one.place() + EtcdFiles.DATABASE))) {
            add(DataCopy.Kind.FILE, name, file);
          }
        }
      }
    }
    SnapshotFiles named = cluster.etcd().snapshots();
    for (String name : named.names()) {
      add(
          DataCopy.Kind.NAMED,
          "",
          new StoredDatabase(name, "", named.find(name).orElseThrow(), true));
    }
  }

  List<DataCopy> all() {
    return all;
  }

  boolean isSnapshot(DataCopy copy) {
    return snapshots.contains(copy);
  }

  private void addDirectories(KubeNode node, EtcdPod pod, ResumableDirectories resumable) {
    boolean isCorrupt = pod.hasDiskFailed() && node.host().machine().disk().damaged();
    for (EtcdPod.Original directory : pod.originals()) {
      boolean isNamed =
          pod.flags()
              .filter(flags -> flags.text(EtcdFlags.DATA_DIR).equals(directory.path()))
              .isPresent();
      boolean isInUse = pod.started().isPresent() ? directory.isOpen() : isNamed;
      boolean canContinue = resumable.contains(node, directory);
      if (!(isInUse && isCorrupt)) {
        all.add(
            new DataCopy(
                isInUse ? DataCopy.Kind.IN_USE : DataCopy.Kind.DIRECTORY,
                pod.machine(),
                directory.path(),
                "",
                new DataVersion(directory.group().history().number(), directory.revision()),
                Optional.of(new MemberId(directory.self().number())).filter(_ -> canContinue)));
      }
    }
  }

  private void add(DataCopy.Kind kind, String machine, StoredDatabase file) {
    var version = new DataVersion(file.copy().history().number(), file.copy().revision());
    var copy = new DataCopy(kind, machine, file.path(), file.entry(), version, Optional.empty());
    all.add(copy);
    if (file.hasHash()) {
      snapshots.add(copy);
    }
  }
}
