package dev.swarmsim.simulator.kube.etcd;

import dev.swarmsim.kubernetes.etcd.DatabaseFile;
import dev.swarmsim.kubernetes.etcd.EtcdPeer;
import dev.swarmsim.kubernetes.etcd.RevisionStore;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.storage.CorruptLogException;
import dev.swarmsim.raft.storage.DiskException;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.kube.plane.PlaneCertificates;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.NodeSoftware;
import dev.swarmsim.simulator.machine.SimProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * etcd on one machine: its flags, its data directories, and the member that runs. If that exits by
 * itself, it is started again after a back-off: by the kubelet if it has a {@link Manifest}, and
 * otherwise by this class.
 *
 * <p>Without a manifest, it restarts even if no kubelet runs, unlike in a real cluster.
 */
public final class EtcdPod {
  public static final String PROGRAM = "etcd";

  /** The period in which a member lists its directory, to delete old files. */
  private static final long PURGE_NANOS = 30 * Times.SECOND;

  private static final long FIRST_BACK_OFF_NANOS = 10 * Times.SECOND;
  private static final long MAX_BACK_OFF_NANOS = 5 * Times.MINUTE;

  private final EtcdGroups world;
  private final Infrastructure infrastructure;
  private final String machine;
  private final PlaneCertificates certificates;
  private final DatabaseFile file;

  private final DataDirectories directories;

  /** How far each member had got in the directories that it has left, by its number. */
  private final Map<Long, Long> earlierRevisions = new TreeMap<>();

  private Optional<Manifest> manifest = Optional.empty();

  private Optional<EtcdFlags> flags = Optional.empty();
  private Optional<EtcdMember> member = Optional.empty();
  private Optional<DataDirectory> lastStarted = Optional.empty();
  private Optional<String> exit = Optional.empty();
  private int directoriesCreated;
  private long backOffNanos;
  private boolean diskFailed;
  private Runnable onFileChange = () -> {};

  /** The static pod in which a kubelet runs it. */
  public interface Manifest {
    /** Returns whether it runs there, and not as a service of the machine. */
    boolean isInUse();

    void write(EtcdFlags flags);

    /** Ends the container because of a fatal error. */
    void exit(String error);
  }

  EtcdPod(EtcdGroups world, String machine) {
    this.world = world;
    this.infrastructure = world.infrastructure();
    this.machine = machine;
    this.directories = world.directoriesOf(this);
    this.file = new DatabaseFile(this::reportChange);
    this.certificates =
        new PlaneCertificates(infrastructure.network().clock(machine), this::reportChange);
  }

  public String machine() {
    return machine;
  }

  /** Returns those of the machine, which the other programs of a control plane use too. */
  public PlaneCertificates certificates() {
    return certificates;
  }

  public DatabaseFile file() {
    return file;
  }

  // ---- Manifest and data

  /** Returns the flags of the manifest; empty without one. */
  public Optional<EtcdFlags> flags() {
    return flags;
  }

  /** Returns the flags that kubeadm writes for a first member. */
  public EtcdFlags defaultFlags() {
    return EtcdFlags.of(machine, world.urls().peerUrl(machine), world.config());
  }

  /** Writes the manifest. It counts from the next start. */
  public void install(EtcdFlags written) {
    use(written);
    staticPod().ifPresent(own -> own.write(written));
  }

  /** Sets the flags of the next start. */
  public void use(EtcdFlags given) {
    flags = Optional.of(given);
    reportChange();
  }

  public void runIn(Manifest own) {
    manifest = Optional.of(own);
  }

  private Optional<Manifest> staticPod() {
    return manifest.filter(Manifest::isInUse);
  }

  /** Returns the files that hold its data; empty if the machine's shell cannot see that. */
  public Optional<EtcdFiles> files() {
    return directories instanceof EtcdFiles own ? Optional.of(own) : Optional.empty();
  }

  /** Deletes the manifest and its data directory, as {@code kubeadm reset} does. */
  public void uninstall() {
    delete(flags.map(one -> one.text(EtcdFlags.DATA_DIR)).orElse(EtcdFlags.DEFAULT_DATA_DIR));
    removeManifest();
  }

  /** Forgets the manifest, and keeps the data. */
  public void removeManifest() {
    flags = Optional.empty();
    reportChange();
  }

  /** Forgets everything, because the disk is replaced. */
  public void wipe() {
    directories.clear();
    flags = Optional.empty();
    reportChange();
  }

  public boolean hasData(String path) {
    return directories.isTaken(path);
  }

  /** A directory with objects of the cluster, named as in {@code cp1:/var/lib/etcd}. */
  public record Copy(String name, int history, long appliedIndex) {}

  public Stream<Copy> copiesOfCluster() {
    return directories.all().entrySet().stream()
        .filter(entry -> entry.getValue().hasClusterObjects())
        .map(entry -> entry.getValue().asCopy(machine + ":" + entry.getKey()));
  }

  /**
   * Returns whether its manifest names a directory without the cluster's objects, in which it has
   * begun another cluster, or while it has them elsewhere. A member that only joins has neither.
   */
  public boolean hasStartedEmpty() {
    if (flags.isEmpty() || data().filter(DataDirectory::hasClusterObjects).isPresent()) {
      return false;
    }
    return group().filter(group -> group.history().beganEmpty()).isPresent()
        || copiesOfCluster().findAny().isPresent();
  }

  /**
   * A data directory that etcd has written, as opposed to a copy of one.
   *
   * @param isRemoved whether it records the removal of its member
   * @param isOutdated whether its member has got further with another directory
   */
  public record Original(
      String path,
      EtcdGroup group,
      EtcdPeer self,
      long revision,
      boolean isRemoved,
      boolean isOutdated,
      boolean isOpen) {}

  public List<Original> originals() {
    var found = new ArrayList<Original>();
    directories
        .originals()
        .forEach((path, data) ->
            found.add(
                new Original(
                    path,
                    data.group(),
                    data.self(),
                    data.revision(),
                    data.isRemoved(),
                    data.revision() < furthest(data.self().number()),
                    userOf(data).isPresent())));
    return found;
  }

  /** A member that is started on an empty directory may fill it again, under its old id. */
  private long furthest(long number) {
    long last =
        lastStarted
            .filter(one -> one.self().number() == number)
            .map(DataDirectory::revision)
            .orElse(0L);
    return Math.max(last, earlierRevisions.getOrDefault(number, 0L));
  }

  /** Returns whether it runs a member of a group, or has its data at the path of its flags. */
  public boolean hasMember(long group, MemberId id) {
    return data()
        .filter(own -> own.group().history().number() == group && own.self().number() == id.value())
        .isPresent();
  }

  /** Deletes a data directory, if it exists. No member may use it. */
  public void delete(String path) {
    directories.delete(path);
  }

  /** Creates a data directory, in place of any at that path. */
  DataDirectory create(String path, EtcdGroup group, EtcdPeer self, DurableState first) {
    DataDirectory data = newDirectory(group, self, first);
    directories.put(path, data);
    return data;
  }

  DataDirectory newDirectory(EtcdGroup group, EtcdPeer self, DurableState first) {
    String directory = ++directoriesCreated == 1 ? PROGRAM : PROGRAM + "-" + directoriesCreated;
    return new DataDirectory(infrastructure.machine(machine).disk(), directory, group, self, first);
  }

  private Optional<DataDirectory> data() {
    // A member keeps its open files, wherever they are moved.
    return member.isPresent() && files().isPresent()
        ? lastStarted
        : flags.flatMap(one -> directories.at(one.text(EtcdFlags.DATA_DIR)));
  }

  /** Returns whether the directory in its flags has other files than the member has open. */
  public boolean hasReplacedFiles() {
    return !data().equals(flags.flatMap(one -> directories.at(one.text(EtcdFlags.DATA_DIR))));
  }

  /** Returns the member that has a directory open. */
  Optional<EtcdMember> userOf(DataDirectory data) {
    return member.filter(_ -> lastStarted.equals(Optional.of(data)));
  }

  /** Returns the directory of its log on the disk; empty if it has no data. */
  public Optional<String> logDirectory() {
    return data().map(DataDirectory::directory);
  }

  /** Returns the group to which its data belongs. */
  public Optional<EtcdGroup> group() {
    return data().map(DataDirectory::group);
  }

  /** Returns whether its data is that of a voter of a group, whose peers have its address. */
  public boolean isVoterOf(EtcdGroup group) {
    List<EtcdPeer> voters = group.table().voters();
    return data()
        .flatMap(own ->
            voters.stream().filter(voter -> voter.number() == own.self().number()).findFirst())
        .filter(self -> voters.size() == 1 || self.peerUrl().equals(world.urls().peerUrl(machine)))
        .isPresent();
  }

  /**
   * Creates a data directory from a copy, as {@code etcdutl snapshot restore} does.
   *
   * @param options its flags, which have the names of etcd's
   * @param bump what is added to the revision
   * @throws EtcdException if the flags do not agree, or the directory exists
   */
  public void restore(String name, DatabaseCopy copy, EtcdFlags options, long bump) {
    String path = options.text(EtcdFlags.DATA_DIR);
    if (hasData(path)) {
      throw new EtcdException("data-dir \"%s\" not empty or could not be read".formatted(path));
    }
    world.bootstrap().found(this, options, Optional.of(copy), bump, "the restore of " + name);
  }

  /**
   * Copies the database in a data directory, whether its member runs or not.
   *
   * @return empty if there is no such directory
   * @throws EtcdException if the disk cannot be read
   */
  public Optional<DatabaseCopy> copy(String path) {
    return directories.at(path).map(this::copy);
  }

  /** Returns the database at a path of the machine, or throws as {@link #copy} does. */
  public Optional<EtcdFiles.Database> database(String path) {
    if (files().isPresent()) {
      return files().get().database(path);
    }
    String normal = SnapshotFiles.normal(path);
    return normal.endsWith(EtcdFiles.DATABASE)
        ? copy(normal.substring(0, normal.length() - EtcdFiles.DATABASE.length()))
            .map(found -> new EtcdFiles.Database(found, false))
        : Optional.empty();
  }

  DatabaseCopy copy(DataDirectory data) {
    if (userOf(data).isPresent()) {
      return member.orElseThrow().copy();
    }
    RevisionStore store = committed(data).state().store();
    return DatabaseCopy.of(store, store.usedBytes(), data.group().history());
  }

  /** Returns what a directory holds, whether its member runs or not. */
  DataDirectory.Committed committed(DataDirectory data) {
    try {
      return userOf(data).map(EtcdPod::appliedBy).orElseGet(data::read);
    } catch (DiskException | CorruptLogException unreadable) {
      throw new EtcdException(unreadable.getMessage());
    }
  }

  private static DataDirectory.Committed appliedBy(EtcdMember member) {
    return new DataDirectory.Committed(
        new EtcdState(member.store(), member.table()),
        new LogPosition(member.appliedIndex(), member.raft().term()));
  }

  // ---- The process

  /** Returns the member, even while it is paused. */
  public Optional<EtcdMember> started() {
    return member;
  }

  /** Returns the member; empty while it is down or paused. */
  public Optional<EtcdMember> live() {
    return member.filter(one -> !one.isPaused());
  }

  /** Returns whether it has stopped, or cannot start, because of its disk. */
  public boolean hasDiskFailed() {
    return diskFailed;
  }

  /** Returns the error with which it has exited, while it waits for the next attempt. */
  public Optional<String> exit() {
    return exit.filter(_ -> member.isEmpty());
  }

  /** Returns how long a new process must wait because the last one has exited; 0 if none has. */
  public long backOffNanos() {
    return exit.isPresent() ? backOffNanos : 0;
  }

  /** Starts the member. Call it on the process. */
  public void start(SimProcess process) {
    try {
      if (flags.isEmpty()) {
        infrastructure.addFinding(
            "etcd on %s has lost its data, and stays down".formatted(machine),
            "remove its member with etcdctl, and run kubeadm join --control-plane");
      } else {
        DataDirectory data = prepare(flags.get());
        if (!lastStarted.equals(Optional.of(data))) {
          file.clear();
          lastStarted.ifPresent(
              old -> earlierRevisions.merge(old.self().number(), old.revision(), Math::max));
        }
        lastStarted = Optional.of(data);
        data.started();
        member = Optional.of(new EtcdMember(world, this, data, flags.get(), process));
        long startNanos = infrastructure.nowNanos();
        onFileChange =
            () ->
                process.after(
                    PURGE_NANOS - (infrastructure.nowNanos() - startNanos) % PURGE_NANOS,
                    () -> purge(process, data));
      }
    } catch (DiskException | CorruptLogException unreadable) {
      infrastructure.log("etcd on %s cannot start: %s".formatted(machine, unreadable.getMessage()));
      diskFailed = true;
      staticPod().ifPresent(_ -> exit(process, unreadable.getMessage()));
    } catch (EtcdException fatal) {
      exit(process, fatal.getMessage());
    }
    infrastructure.changed();
  }

  /** Called when the files of a data directory have changed. */
  void filesChanged() {
    reportChange();
    member.ifPresent(_ -> onFileChange.run());
  }

  /** A renamed directory stays mounted in the container, so only a deleted one is fatal. */
  private void purge(SimProcess process, DataDirectory data) {
    if (userOf(data).isPresent() && !directories.all().containsValue(data)) {
      exit(
          process,
          "failed to purge wal file: open /var/lib/etcd/member/wal: no such file or"
              + " directory");
    }
  }

  private DataDirectory prepare(EtcdFlags given) {
    String path = given.text(EtcdFlags.DATA_DIR);
    directories.prepare(path);
    Optional<DataDirectory> data = data();
    if (data.isEmpty()) {
      return world.bootstrap().blank(this, given);
    } else if (data.get().isRemoved()) {
      throw new EtcdException(EtcdMember.REMOVED);
    }
    if (given.isOn(EtcdFlags.FORCE)) {
      return world
          .bootstrap()
          .forced(this, given, data.get(), "the forced new cluster on " + machine);
    } else if (!directories.isCopy(path)) {
      return data.get();
    } else if (committed(data.get()).state().table().members().size() > 1) {
      throw new EtcdException(
          "swarmsim does not simulate a member that starts from an outdated or foreign copy of a"
              + " data directory, which breaks Raft's rules; use --force-new-cluster, or etcdutl"
              + " snapshot restore");
    }
    return world
        .bootstrap()
        .forced(this, given, data.get(), "the start from a copied directory on " + machine);
  }

  /** Called when a disk error has stopped the member. */
  void diskFailed(SimProcess process, String error) {
    staticPod().ifPresent(_ -> exit(process, error));
    member = Optional.empty();
    diskFailed = true;
    infrastructure.changed();
  }

  /** Ends a process because of a fatal error, and leaves a new one that waits for its back-off. */
  void exit(SimProcess process, String error) {
    process.after(
        0,
        () -> {
          if (!exit.equals(Optional.of(error))) {
            infrastructure.log("etcd on %s exits: %s".formatted(machine, error));
          }
          if (staticPod().isPresent()) {
            staticPod().get().exit(error);
            exit = Optional.of(error);
            infrastructure.changed();
            return;
          }
          long nextNanos = Math.clamp(2 * backOffNanos(), FIRST_BACK_OFF_NANOS, MAX_BACK_OFF_NANOS);
          infrastructure.kill(machine, process);
          exit = Optional.of(error);
          backOffNanos = nextNanos;
          infrastructure.start(machine, PROGRAM, NodeSoftware.Start.AFTER_KILL);
          infrastructure.changed();
        });
  }

  /** Called when its process has ended. */
  public void killed() {
    member.ifPresent(EtcdMember::stop);
    member = Optional.empty();
    exit = Optional.empty();
    diskFailed = false;
    reportChange();
  }

  /** Reports that its member has raised or ended the alarm NOSPACE. Only one member logs that. */
  void alarmChanged(boolean raised, boolean logs) {
    reportChange();
    if (logs) {
      infrastructure.log(
          raised ? "etcd raises the alarm NOSPACE" : "etcd's alarm NOSPACE is disarmed");
    }
  }

  void reportChange() {
    infrastructure.changes().report(WorldPart.MACHINES);
  }
}
