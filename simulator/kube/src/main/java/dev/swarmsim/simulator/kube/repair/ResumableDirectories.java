package dev.swarmsim.simulator.kube.repair;

import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.etcd.EtcdPod.Original;
import dev.swarmsim.simulator.run.quorum.RaftGroupTable;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides with which data directories the members of etcd can start again.
 *
 * <p>A directory is outdated if its member has since got further with another one. A member that
 * starts from it has forgotten entries that it acknowledged. It can still help a group that has no
 * quorum, if the voters that lack entries are too few to elect a leader by themselves. A group that
 * has its quorum replaces such a member.
 */
record ResumableDirectories(KubeSoftware cluster, RaftGroupTable groups) {
  /** The parent of the containers' own files, which are deleted when their container ends. */
  static final String CONTAINERS = "/run/containers/";

  boolean contains(KubeNode node, Original directory) {
    if (!isUsable(node, directory)) {
      return false;
    }
    return !directory.isOutdated() || (isBestOfItsMember(node, directory) && isHarmless(directory));
  }

  private static boolean isUsable(KubeNode node, Original directory) {
    return !directory.isRemoved() && node.hasEtcd() && !directory.path().startsWith(CONTAINERS);
  }

  private boolean isBestOfItsMember(KubeNode node, Original directory) {
    return directoriesOf(node)
        .filter(other -> other.self().number() == directory.self().number())
        .filter(other -> isUsable(node, other))
        .allMatch(other -> other.revision() <= directory.revision());
  }

  private boolean isHarmless(Original outdated) {
    long number = outdated.group().history().number();
    long lagging = cluster.nodes().stream().filter(node -> lags(node, outdated)).count();
    return groups.groups().stream()
        .anyMatch(group -> group.group() == number && !group.isReached() && lagging < group.need());
  }

  /** Returns whether a machine has data of a directory's group, but not all that is committed. */
  private boolean lags(KubeNode node, Original of) {
    long committed = of.group().history().committed().revision();
    List<Original> own = directoriesOf(node).filter(one -> one.group() == of.group()).toList();
    return !own.isEmpty()
        && own.stream().noneMatch(one -> isUsable(node, one) && one.revision() >= committed);
  }

  private Stream<Original> directoriesOf(KubeNode node) {
    return cluster.etcd().find(node.host().name()).stream()
        .flatMap(pod -> pod.originals().stream());
  }
}
