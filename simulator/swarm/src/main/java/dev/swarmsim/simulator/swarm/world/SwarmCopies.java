package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.simulator.container.files.FileStore;
import dev.swarmsim.simulator.run.cluster.StateDirectory;
import dev.swarmsim.simulator.run.quorum.QuorumMember;
import dev.swarmsim.simulator.run.repair.DataCopy;
import dev.swarmsim.simulator.run.repair.DataVersion;
import dev.swarmsim.simulator.run.repair.StoredFiles;
import dev.swarmsim.simulator.swarm.world.daemon.Daemon;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import dev.swarmsim.simulator.swarm.world.node.SavedNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds each copy of a manager's state: in use, in a machine's files, or as a named backup. */
public final class SwarmCopies {
  public static final String DIRECTORY = "/var/lib/docker/swarm";
  public static final String LOG = "raft/wal-v3-encrypted/0000000000000000-0000000000000000.wal";

  /**
   * What decides how a backup is restored.
   *
   * @param origin the machine whose address it has
   * @param unlockKey empty without autolock
   * @param isAlone whether its log has no other voter
   */
  public record Backup(String origin, String unlockKey, boolean isAlone) {}

  private final SimWorld world;
  private final List<DataCopy> all = new ArrayList<>();

  /** Never iterated, so its order does not matter. */
  private final Map<DataCopy, Backup> backups = new HashMap<>();

  public SwarmCopies(SimWorld world) {
    this.world = world;
    for (Machine machine : world.machines().all()) {
      machine.saved().filter(node -> node.raftId() != 0).ifPresent(node -> addInUse(machine, node));
      if (world.backups().anyInFiles()) {
        addFiles(machine);
      }
    }
    world.backups().named().forEach(copy -> add(DataCopy.Kind.NAMED, "", copy.name(), "", copy));
  }

  /** Notes that a backup exists only as long as its files do. */
  public static void keptInFiles(SimWorld world, String backup) {
    world.backups().keptInFiles(backup);
  }

  public List<DataCopy> all() {
    return List.copyOf(all);
  }

  /** Returns the facts about a copy that is not in use. */
  public Backup backup(DataCopy copy) {
    return backups.get(copy);
  }

  /** Returns the error that keeps the swarm component of a running daemon from starting. */
  public Optional<String> error(String machine) {
    return world.daemon(machine).flatMap(daemon -> daemon.membership().error());
  }

  /** Returns whether a daemon still tries to join a swarm. */
  public boolean isJoining(String machine) {
    return world.daemon(machine).flatMap(daemon -> daemon.membership().joiningAt()).isPresent();
  }

  private void addInUse(Machine machine, SavedNode node) {
    boolean isCorrupt = machine.disk().damaged() && error(machine.hostname()).isPresent();
    long applied =
        world
            .daemon(machine.hostname())
            .flatMap(Daemon::manager)
            .map(manager -> manager.raft().appliedIndex())
            .orElse(0L);
    if (!isCorrupt) {
      all.add(
          new DataCopy(
              DataCopy.Kind.IN_USE,
              machine.hostname(),
              DIRECTORY,
              "",
              new DataVersion(
                  QuorumMember.number(node.group()), Math.max(applied, machine.commit().index())),
              Optional.of(new MemberId(node.raftId())).filter(_ -> !hasExpired(machine))));
    }
  }

  /** Returns whether a manager is down, and its invalid certificate keeps it from starting. */
  public boolean hasExpired(Machine machine) {
    return world.objects(machine.hostname()).isEmpty()
        && machine.certificate().filter(own -> !own.isValidAt(world.nowNanos())).isPresent();
  }

  private void addFiles(Machine machine) {
    FileStore files = machine.containers().platform().files().store();
    for (StoredFiles.Found file : StoredFiles.beginningWith(files, StateDirectory.CONTENT)) {
      Optional<Backups.Copy> copy =
          StateDirectory.backupIn(file.content()).flatMap(world.backups()::find);
      if (copy.isPresent() && file.path().endsWith("/" + LOG)) {
        String directory = file.path().replace("/" + LOG, "");
        add(DataCopy.Kind.DIRECTORY, machine.hostname(), directory, "", copy.get());
      } else if (copy.isPresent() && file.entry().endsWith(LOG)) {
        String entry = "./" + file.entry().replace(LOG, "");
        add(DataCopy.Kind.FILE, machine.hostname(), file.path(), entry, copy.get());
      }
    }
  }

  private void add(
      DataCopy.Kind kind, String machine, String place, String entry, Backups.Copy backup) {
    Machine origin = world.machines().at(backup.address());
    boolean canResume =
        origin.hostname().equals(machine)
            && origin.saved().isEmpty()
            && world.backups().isCurrent(backup, origin);
    var copy =
        new DataCopy(
            kind,
            machine,
            place,
            entry,
            new DataVersion(QuorumMember.number(backup.node().group()), backup.commit()),
            Optional.of(new MemberId(backup.node().raftId())).filter(_ -> canResume));
    all.add(copy);
    backups.put(
        copy, new Backup(origin.hostname(), backup.node().lock().key(), voters(backup.log()) == 1));
  }

  private static int voters(DurableState log) {
    for (Entry entry : log.entries().reversed()) {
      if (entry.payload() instanceof Entry.Membership(var configuration)) {
        return configuration.voters().size();
      }
    }
    return log.snapshot().map(snapshot -> snapshot.configuration().voters().size()).orElse(0);
  }
}
