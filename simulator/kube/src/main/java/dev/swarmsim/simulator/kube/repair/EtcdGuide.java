package dev.swarmsim.simulator.kube.repair;

import static dev.swarmsim.simulator.kube.repair.EtcdCommands.quote;

import dev.swarmsim.kubernetes.etcd.DatabaseFile;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.simulator.kube.EtcdSpace;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.etcd.EtcdFiles;
import dev.swarmsim.simulator.kube.etcd.EtcdFlags;
import dev.swarmsim.simulator.kube.etcd.EtcdGroup;
import dev.swarmsim.simulator.kube.kubeadm.StaticPodFile;
import dev.swarmsim.simulator.kube.plane.StoreHistory;
import dev.swarmsim.simulator.kube.wire.MessagePort;
import dev.swarmsim.simulator.run.quorum.Quorum;
import dev.swarmsim.simulator.run.quorum.RaftGroupTable;
import dev.swarmsim.simulator.run.repair.Absence;
import dev.swarmsim.simulator.run.repair.DataCopy;
import dev.swarmsim.simulator.run.repair.Inventory;
import dev.swarmsim.simulator.run.repair.RepairGuide;
import dev.swarmsim.simulator.run.repair.RepairStep;
import dev.swarmsim.simulator.run.repair.RepairWay;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The repair guide for etcd: finds why a control plane is absent from the quorum, and the steps
 * that turn a copy of etcd's data into a cluster again.
 */
final class EtcdGuide implements RepairGuide {
  private static final String RESTART_KUBELET = "systemctl restart kubelet";

  private final KubeSoftware cluster;
  private final EtcdCopies copies;
  private final Inventory inventory;

  /** By machine. A guide describes one state, and a plan asks about a machine many times. */
  private final Map<String, ManifestFaults> faults = new HashMap<>();

  EtcdGuide(KubeSoftware cluster, RaftGroupTable groups) {
    this.cluster = cluster;
    this.copies = new EtcdCopies(cluster, groups);
    this.inventory = new Inventory(groups, copies.all(), cluster.events().journal());
  }

  @Override
  public Inventory inventory() {
    return inventory;
  }

  @Override
  public List<Integer> ports() {
    return List.of(MessagePort.ETCD, MessagePort.API_SERVER);
  }

  @Override
  public boolean isAccident(long group) {
    StoreHistory history = cluster.etcd().group(group).history();
    return history.beganEmpty() || comesFromEmptyCopy(history);
  }

  /**
   * Returns whether a history descends from an empty copy. That happens if a member that has just
   * joined is backed up before it has received anything.
   */
  private static boolean comesFromEmptyCopy(StoreHistory history) {
    return history
        .parent()
        .filter(parent -> history.forkRevision() <= 1 || comesFromEmptyCopy(parent))
        .isPresent();
  }

  // ---- Absences

  private ManifestFaults faultsOf(String machine) {
    return faults.computeIfAbsent(machine, _ -> new ManifestFaults(cluster, machine));
  }

  private PlaneAbsences planeOf(String machine) {
    return new PlaneAbsences(cluster, machine, this::faultsOf);
  }

  @Override
  public List<Absence> absences(DataCopy data, boolean hasQuorum) {
    var plane = planeOf(data.machine());
    List<Absence> found = plane.before(data.place());
    return found.isEmpty() ? plane.ofPrograms(hasQuorum).stream().toList() : found;
  }

  @Override
  public boolean startsWithWrongData(DataCopy data) {
    return !planeOf(data.machine()).leadsTo(data.place());
  }

  @Override
  public List<Absence> absencesOfNode(String machine, Quorum group) {
    KubeNode node = cluster.node(machine);
    var found = new ArrayList<Absence>();
    planeOf(machine).ofAddress().ifPresent(found::add);
    if (node.role() == KubeNode.Role.WORKER
        && node.isLive(KubeNode.KUBELET)
        && cluster.etcd().shown() == cluster.etcd().group(group.group())
        && cluster.objects().find(ApiKind.NODE, "", machine).isEmpty()) {
      found.add(
          new Absence(
              "has no node, and a kubelet registers one only when it starts",
              RepairStep.mild("register %s again", machine, RESTART_KUBELET)));
    }
    return found;
  }

  @Override
  public boolean votesWithoutData() {
    return true;
  }

  /**
   * Returns whether a machine's etcd would make the group's members exit. A member that was forced
   * into a new cluster keeps the cluster's id, and replies to the others that they were removed.
   */
  @Override
  public boolean wouldRemove(String machine, Quorum group) {
    EtcdGroup kept = cluster.etcd().group(group.group());
    return inventory.dataOfVoters(group).stream().noneMatch(data -> data.machine().equals(machine))
        && inventory
            .inUse(machine)
            .map(copy -> cluster.etcd().group(copy.version().group()))
            .filter(other -> other != kept && other.clusterId() == kept.clusterId())
            .filter(other ->
                kept.table().voters().stream()
                    .anyMatch(voter -> other.table().removed().contains(voter.id())))
            .isPresent();
  }

  @Override
  public List<RepairStep> beforeContact(Quorum group) {
    return cluster.infrastructure().names().stream()
        .filter(name -> wouldRemove(name, group) && isOn(name))
        .map(name ->
            new RepairStep(
                RepairStep.Kind.MEMBERSHIP,
                "give up the forced cluster on " + name,
                name,
                EtcdRebuild.resetLines(cluster, name)))
        .toList();
  }

  @Override
  public List<RepairStep> unblock(Quorum group) {
    String first = group.reach().getFirst();
    var steps = new ArrayList<>(rescue(group).stream().toList());
    if (new EtcdSpace(cluster).isAlarmed()) {
      if (new EtcdSpace(cluster).file(first).quotaBytes() < DatabaseFile.DEFAULT_QUOTA_BYTES) {
        steps.add(
            RepairStep.mild(
                "raise the quota",
                first,
                "etcd-quota 2g  # short for --quota-backend-bytes on each member"));
      }
      steps.add(
          RepairStep.mild(
              "free space in etcd",
              first,
              "etcdctl compact  # short for a compaction at the present revision",
              "sleep 2",
              "etcdctl defrag  # on each member",
              "sleep 2",
              "etcdctl disarm  # short for etcdctl alarm disarm"));
    }
    List<StaleCache> stale = StaleCache.all(cluster);
    // Restart the clients too: they would reconnect to a restarted API server, and keep their
    // stale caches.
    if (stale.stream()
        .anyMatch(one ->
            group.reach().contains(one.machine()) || !cluster.node(one.machine()).hasEtcd())) {
      group.reach().stream()
          .filter(cluster.controlPlanes()::contains)
          .forEach(name ->
              steps.add(
                  RepairStep.mild(
                      "empty the outdated caches on %s",
                      name, new EtcdCommands(cluster, name).restartCaches())));
      List<String> kubelets =
          cluster.nodes().stream()
              .filter(node -> node.isLive(KubeNode.KUBELET))
              .map(node -> node.host().name())
              .toList();
      steps.add(
          RepairStep.mild(
              "restart all kubelets",
              first,
              EtcdCommands.AWAIT_API.text(),
              "for node in %s; do ssh $node %s; done"
                  .formatted(String.join(" ", kubelets), RESTART_KUBELET)));
    }
    return steps;
  }

  /**
   * Returns a step that saves a snapshot if only the running leader still has the data. A member
   * whose directory is deleted has the data until it exits, within half a minute.
   */
  private Optional<RepairStep> rescue(Quorum group) {
    int lacking = inventory.lacks(group).size();
    if (!cluster.hasStaticPods()
        || !inventory.dataOfVoters(group).isEmpty()
        || inventory.inUse(group.leaderName()).isPresent()
        || inventory.copies().stream()
            .anyMatch(copy -> inventory.lacks(copy.version()).size() <= lacking)) {
      return Optional.empty();
    }
    var commands = new EtcdCommands(cluster, group.leaderName());
    return Optional.of(
        RepairStep.mild(
            "save a snapshot on %s at once",
            group.leaderName(),
            "%s snapshot save %s  # the only copy of the data ends with this etcd, within half a minute"
                .formatted(commands.etcdctl(), commands.unused("/root/etcd." + SAVED))));
  }

  @Override
  public List<String> save(DataCopy inUse) {
    String name = inUse.machine();
    if (cluster.hasStaticPods()) {
      return List.of(new EtcdCommands(cluster, name).save(inUse.place()));
    }
    int number = 1;
    String prefix = name + "-" + SAVED + "-";
    while (cluster.etcd().snapshots().find(prefix + number).isPresent()) {
      number++;
    }
    return List.of("backup %s --name %s%d".formatted(name, prefix, number));
  }

  // ---- The last resort

  @Override
  public RepairWay revive(
      DataCopy copy, Set<String> gone, Function<DataCopy, List<RepairStep>> prepare) {
    String name = copy.machine();
    if (copy.version().position() == 0) {
      return RepairWay.NONE;
    } else if (copy.place().startsWith(ResumableDirectories.CONTAINERS)) {
      return restoreFromContainer(copy, gone, prepare);
    } else if (!isVoter(copy) || !isControlPlane(name)) {
      return restore(copy, gone, prepare);
    }
    var steps = new ArrayList<>(prepare.apply(copy));
    List<String> lines =
        cluster.hasStaticPods()
            ? texts(new EtcdCommands(cluster, name).force(copy.place()))
            : EtcdRepair.FORCE_BY_FLAG;
    steps.add(
        new RepairStep(RepairStep.Kind.LAST_RESORT, "force a new cluster on " + name, name, lines));
    return RepairWay.of(steps);
  }

  @Override
  public RepairWay withoutCopy(String machine) {
    return StaleCache.all(cluster).isEmpty()
        ? RepairWay.NONE
        : RepairWay.note(
            "an API server may list the lost objects from its cache until it restarts; save them"
                + " with kubectl get all -A -o yaml > saved.yaml, for a new cluster");
  }

  /** Returns whether a copy is a voter's data. A learner cannot force a new cluster. */
  private boolean isVoter(DataCopy copy) {
    return cluster.etcd().group(copy.version().group()).table().voters().stream()
        .anyMatch(voter -> copy.member().equals(Optional.of(new MemberId(voter.number()))));
  }

  private boolean isControlPlane(String name) {
    return cluster.controlPlanes().contains(name)
        && !cluster.node(name).isReplaced()
        && !cluster.node(name).isManaged();
  }

  private boolean isOn(String name) {
    return cluster.infrastructure().machine(name).powered();
  }

  static List<String> texts(List<EtcdCommands.Line> lines) {
    return lines.stream().map(EtcdCommands.Line::text).toList();
  }

  /** Copies the data out of etcd's container first: a restore stops it, which deletes its files. */
  private RepairWay restoreFromContainer(
      DataCopy copy, Set<String> gone, Function<DataCopy, List<RepairStep>> prepare) {
    String name = copy.machine();
    String file = new EtcdCommands(cluster, name).unused("/root/etcd." + SAVED);
    String database = copy.place() + (copy.kind() == DataCopy.Kind.FILE ? "" : EtcdFiles.DATABASE);
    RepairStep save =
        RepairStep.mild(
            "copy the data out of its container on %s",
            name, "cp %s %s".formatted(quote(database), file));
    var saved = new DataCopy(DataCopy.Kind.FILE, name, file, "", copy.version(), Optional.empty());
    return RepairWay.of(List.of(save)).then(restore(saved, gone, prepare));
  }

  /** Restores on a control plane that has its certificates, or else on any machine but a worker. */
  private RepairWay restore(
      DataCopy copy, Set<String> gone, Function<DataCopy, List<RepairStep>> prepare) {
    // Without static pods, a data directory is not among the machine's files, so it cannot be
    // copied to another machine.
    boolean canMove = cluster.hasStaticPods() || copy.kind() == DataCopy.Kind.NAMED;
    Optional<String> best =
        cluster.infrastructure().names().stream()
            .filter(name -> canMove || name.equals(copy.machine()))
            .filter(name -> cluster.node(name).role() != KubeNode.Role.WORKER)
            .filter(name -> !cluster.node(name).isManaged())
            .min(
                Comparator.comparing((String name) -> !isControlPlane(name) || gone.contains(name))
                    .thenComparing(name -> !isOn(name))
                    .thenComparing(name -> !name.equals(copy.machine())));
    if (best.isEmpty()) {
      return RepairWay.NONE;
    }
    String target = best.get();
    var steps = new ArrayList<RepairStep>();
    var lines = new ArrayList<String>();
    if (gone.contains(target)) {
      lines.add("replace %s  # a new machine with its name and address".formatted(target));
    } else if (!isOn(target)) {
      steps.add(RepairStep.start(target));
    }
    var commands = new EtcdCommands(cluster, target);
    if (cluster.hasStaticPods() && isControlPlane(target) && !gone.contains(target)) {
      String directory = dataDirectory(target);
      steps.addAll(
          prepare.apply(
              new DataCopy(
                  DataCopy.Kind.DIRECTORY,
                  target,
                  directory,
                  "",
                  copy.version(),
                  Optional.empty())));
      lines.addAll(texts(commands.stop()));
      String database = fetch(copy, commands, lines);
      lines.addAll(texts(commands.restore(database, copies.isSnapshot(copy), directory)));
    } else {
      String database = fetch(copy, commands, lines);
      lines.add(
          "restore %s --name %s  # short for a new control plane with your copy of /etc/kubernetes/pki, and etcdutl snapshot restore"
              .formatted(target, quote(database)));
      lines.add(EtcdCommands.AWAIT_API.text());
    }
    steps.add(
        new RepairStep(RepairStep.Kind.LAST_RESORT, "restore " + copy.describe(), target, lines));
    return RepairWay.of(steps);
  }

  /** Returns the directory of the machine that etcd's manifest mounts. */
  private String dataDirectory(String machine) {
    return faultsOf(machine)
        .etcd()
        .flatMap(StaticPodFile::dataVolume)
        .orElse(EtcdFlags.DEFAULT_DATA_DIR);
  }

  /** Adds the lines that bring a copy to a machine, and returns the path of its database there. */
  private String fetch(DataCopy copy, EtcdCommands target, List<String> lines) {
    if (copy.kind() == DataCopy.Kind.NAMED) {
      return copy.place();
    }
    String path = copy.place() + (copy.kind() == DataCopy.Kind.FILE ? "" : EtcdFiles.DATABASE);
    if (!copy.machine().equals(target.machine())) {
      String fetched = target.unused("/root/fetched");
      lines.add("scp %s:%s %s".formatted(copy.machine(), quote(path), fetched));
      path = fetched;
    }
    if (copy.entry().isEmpty()) {
      return path;
    }
    String unpacked = target.unused("/root/unpacked");
    lines.add("mkdir %1$s && tar -xf %2$s -C %1$s".formatted(unpacked, quote(path)));
    return unpacked + "/" + copy.entry();
  }

  @Override
  public RepairWay rebuild(Quorum group, Set<String> gone) {
    return new EtcdRebuild(cluster, inventory, group).way(gone);
  }

  @Override
  public List<String> replaceable(Quorum group) {
    return new EtcdRebuild(cluster, inventory, group).replaceable();
  }
}
