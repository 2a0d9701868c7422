package dev.swarmsim.simulator.swarm.repair;

import static dev.swarmsim.simulator.swarm.world.SwarmCopies.DIRECTORY;

import dev.swarmsim.simulator.container.files.UnixPaths;
import dev.swarmsim.simulator.machine.disk.DiskFaultState;
import dev.swarmsim.simulator.run.quorum.Quorum;
import dev.swarmsim.simulator.run.quorum.RaftGroupTable;
import dev.swarmsim.simulator.run.reason.FactReason;
import dev.swarmsim.simulator.run.repair.Absence;
import dev.swarmsim.simulator.run.repair.DataCopy;
import dev.swarmsim.simulator.run.repair.Inventory;
import dev.swarmsim.simulator.run.repair.RepairGuide;
import dev.swarmsim.simulator.run.repair.RepairStep;
import dev.swarmsim.simulator.run.repair.RepairWay;
import dev.swarmsim.simulator.run.repair.StoredFiles;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.swarm.explain.DockerFlaws;
import dev.swarmsim.simulator.swarm.world.SimWorld;
import dev.swarmsim.simulator.swarm.world.SwarmCopies;
import dev.swarmsim.simulator.swarm.world.Troubles;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The repair guide for a swarm: finds why a manager is absent from the quorum, and the steps that
 * turn a copy of its state into a swarm again.
 */
final class SwarmGuide implements RepairGuide {
  private static final String RESTART = "systemctl restart docker";

  private final SimWorld world;
  private final Troubles troubles;
  private final SwarmCopies copies;
  private final Inventory inventory;
  private final boolean mayAutolock;

  SwarmGuide(SimWorld world, RaftGroupTable groups, boolean mayAutolock) {
    this.world = world;
    this.troubles = new Troubles(world);
    this.copies = new SwarmCopies(world);
    this.inventory = new Inventory(groups, copies.all(), world.groups().journal());
    this.mayAutolock = mayAutolock;
  }

  @Override
  public Inventory inventory() {
    return inventory;
  }

  @Override
  public List<Integer> ports() {
    return world.machines().all().stream().map(Machine::port).distinct().toList();
  }

  private Machine machine(String name) {
    return world.machines().named(name);
  }

  private String unused(String name, String path) {
    return StoredFiles.unused(machine(name).containers().platform().files().store(), path);
  }

  // ---- Absences

  @Override
  public List<Absence> absences(DataCopy data, boolean hasQuorum) {
    String name = data.machine();
    var found = new ArrayList<Absence>();
    if (data.kind() != DataCopy.Kind.IN_USE) {
      String[] lines = putBack(data, name).toArray(String[]::new);
      found.add(
          new Absence(
              "has its state in %s, and not in %s".formatted(data.place(), DIRECTORY),
              RepairStep.mild("put the state of %s back", name, lines)));
      ofLock(name, copies.backup(data).unlockKey(), hasQuorum).ifPresent(found::add);
      return found;
    }
    if (machine(name).hasMoved()) {
      found.add(
          new Absence(
              "has a new address, but its peers call the old one",
              RepairStep.mild("give %s its old address back", name, readdress(name))));
    }
    ofDetached(name).ifPresent(found::add);
    Optional<String> error = copies.error(name);
    if (error.isPresent()) {
      found.add(ofError(name, error.get()));
    }
    if (troubles.isLocked(name) || !world.runs(name)) {
      String key = machine(name).saved().orElseThrow().lock().key();
      ofLock(name, key, hasQuorum).ifPresent(found::add);
    }
    return found;
  }

  /**
   * Returns the lines that give a manager its registered address. If its backup was restored on
   * another machine, the original machine still has that address, and must give it up first.
   */
  private String[] readdress(String name) {
    String ip = machine(name).ip().registered();
    var lines = new ArrayList<String>();
    for (Machine other : world.machines().all()) {
      if (other.ip().has(ip)) {
        if (other.up()
            && inventory.inUse(other.hostname()).isEmpty()
            && other.saved().isPresent()) {
          lines.add(
              "ssh %s docker swarm leave --force  # it has the same node id, and no Raft log"
                  .formatted(other.hostname()));
        }
        lines.add("readdress %s --ip %s".formatted(other.hostname(), freeAddress(ip)));
      }
    }
    lines.add("readdress %s --ip %s".formatted(name, ip));
    return lines.toArray(String[]::new);
  }

  private String freeAddress(String near) {
    return IntStream.range(0, 1 << 16)
        .mapToObj(i -> near.replaceFirst("\\d+\\.\\d+$", (250 - i / 250) + "." + (250 - i % 250)))
        .filter(ip -> world.machines().all().stream().noneMatch(one -> one.ip().has(ip)))
        .findFirst()
        .orElseThrow();
  }

  private Optional<Absence> ofDetached(String name) {
    return troubles.isDetached(name)
        ? Optional.of(
            new Absence(
                "claims to be in no swarm, but has its data, which an init or join there would"
                    + " erase",
                RepairStep.mild("restart docker on %s", name, RESTART)))
        : Optional.empty();
  }

  /** Describes a start error. Docker does not retry after one, so the remedy is a restart. */
  private Absence ofError(String name, String error) {
    String state = "has stopped with an error: " + error.lines().findFirst().orElse("");
    DiskFaultState disk = machine(name).disk().faults();
    boolean lasts =
        disk.failsNextCall()
            || disk.limited()
            || troubles
                .ofNode(name)
                .filter(reason -> reason.kind() == FactReason.Kind.CERTIFICATE_INVALID)
                .isPresent();
    return lasts
        ? new Absence(state)
        : new Absence(state, RepairStep.mild("restart docker on %s", name, RESTART));
  }

  private Optional<Absence> ofLock(String name, String key, boolean hasQuorum) {
    if (key.isEmpty()) {
      return Optional.empty();
    }
    String state = troubles.isLocked(name) ? "is locked" : "will be locked when it starts";
    return Optional.of(new Absence(state, unlock(name, key, hasQuorum)));
  }

  /**
   * Returns the step that unlocks a manager. The command returns only with a quorum, which may need
   * the next manager to be unlocked first, so without one it gets a timeout.
   */
  private static RepairStep unlock(String name, String key, boolean hasQuorum) {
    return RepairStep.mild(
        "unlock %s",
        name,
        "key=%s  # on a real swarm, take the key that you have saved".formatted(key),
        "sleep 2  # in case the daemon is still starting",
        hasQuorum
            ? "echo $key | docker swarm unlock"
            : "echo $key | timeout 10 docker swarm unlock || test $? = 124  # without a quorum, it"
                + " unlocks and then hangs");
  }

  @Override
  public List<Absence> absencesOfNode(String name, Quorum group) {
    return ofDetached(name).stream().toList();
  }

  /**
   * Returns whether a machine would make the group's managers erase their logs. A manager that was
   * forced into a new cluster replies to its former peers that they were removed.
   */
  @Override
  public boolean wouldRemove(String name, Quorum group) {
    Machine own = machine(name);
    List<Long> removed = own.saved().map(saved -> saved.removed()).orElse(List.of());
    boolean isCalled =
        group.voters().stream()
            .filter(world.names()::contains)
            .anyMatch(
                voter -> voter.equals(name) || own.ip().has(machine(voter).ip().registered()));
    return isCalled
        && inventory.inUse(name).filter(copy -> copy.version().group() > group.group()).isPresent()
        && group.votes().stream().anyMatch(voter -> removed.contains(voter.id().value()));
  }

  @Override
  public List<RepairStep> beforeContact(Quorum group) {
    return world.names().stream()
        .filter(name -> machine(name).powered() && wouldRemove(name, group))
        .map(name ->
            new RepairStep(
                RepairStep.Kind.MEMBERSHIP,
                "give up the forced cluster on " + name,
                name,
                giveUp(name)))
        .toList();
  }

  /**
   * Returns the lines that discard a forced cluster. A daemon that is stopped or paused must not
   * run with that state again, so its directory is deleted.
   */
  private List<String> giveUp(String name) {
    String reason = "  # or it would remove the other managers";
    return world.liveManagers().contains(name)
        ? List.of("docker swarm leave --force" + reason)
        : List.of(
            "systemctl stop docker", "rm -rf " + DIRECTORY + reason, "systemctl start docker");
  }

  // ---- Copies

  @Override
  public List<String> save(DataCopy inUse) {
    return List.of(
        "cp -a %s %s".formatted(DIRECTORY, unused(inUse.machine(), "/root/swarm." + SAVED)));
  }

  /** Returns the lines that make a copy the state of a machine. */
  private List<String> putBack(DataCopy copy, String target) {
    if (copy.kind() == DataCopy.Kind.NAMED) {
      return List.of(
          "restore %s --name %s  # puts that backup into %s"
              .formatted(target, DockerCommandLine.quote(copy.place()), DIRECTORY),
          "systemctl start docker",
          "sleep 5");
    }
    var lines = new ArrayList<String>();
    String place = DockerCommandLine.quote(copy.place());
    if (!copy.machine().equals(target)) {
      String fetched = unused(target, "/root/fetched");
      lines.add("scp -r %s:%s %s".formatted(copy.machine(), place, fetched));
      place = fetched;
    }
    lines.add("systemctl stop docker");
    lines.add("rm -rf " + DIRECTORY);
    if (copy.kind() == DataCopy.Kind.DIRECTORY) {
      lines.add("cp -a %s %s".formatted(place, DIRECTORY));
    } else if (copy.entry().equals("./swarm/")) {
      lines.add("tar -xf %s -C /var/lib/docker".formatted(place));
    } else {
      String unpacked = unused(target, "/root/unpacked");
      lines.add("mkdir %1$s && tar -xf %2$s -C %1$s".formatted(unpacked, place));
      String directory = UnixPaths.resolve(unpacked, copy.entry());
      lines.add("cp -a %s %s".formatted(DockerCommandLine.quote(directory), DIRECTORY));
    }
    lines.add("systemctl start docker");
    return List.copyOf(lines);
  }

  // ---- The last resort

  @Override
  public RepairWay revive(
      DataCopy copy, Set<String> gone, Function<DataCopy, List<RepairStep>> prepare) {
    RepairWay way =
        copy.kind() == DataCopy.Kind.IN_USE ? force(copy, prepare) : restore(copy, gone);
    return mayAutolock && !way.steps().isEmpty()
        ? RepairWay.note(
                "%s It is on if this prints a line on the real manager: %s"
                    .formatted(DockerFlaws.AUTOLOCK_UNKNOWN, DockerFlaws.AUTOLOCK_TEST))
            .then(way)
        : way;
  }

  @Override
  public RepairWay withoutCopy(String machine) {
    return RepairWay.note("docker swarm init begins a new, empty swarm");
  }

  private RepairWay force(DataCopy copy, Function<DataCopy, List<RepairStep>> prepare) {
    String name = copy.machine();
    var steps = new ArrayList<>(prepare.apply(copy));
    boolean hasRun =
        inventory.groups().stream().anyMatch(group -> group.group() == copy.version().group());
    if (copies.hasExpired(machine(name))) {
      return RepairWay.note(
          "the certificate of %s has expired, so its manager cannot start".formatted(name));
    } else if (!hasRun) {
      // A restored manager that is the only one in its log needs no more than a start.
      return RepairWay.of(steps);
    } else if (machine(name).saved().orElseThrow().hasAutolock()) {
      return withAutolock(name);
    } else if (absences(copy, false).stream().anyMatch(absence -> absence.remedy().isEmpty())
        || world.member(name).filter(raft -> raft.configuration().voters().isEmpty()).isPresent()) {
      return RepairWay.NONE;
    }
    steps.add(
        new RepairStep(
            RepairStep.Kind.LAST_RESORT,
            "force a new cluster on " + name,
            name,
            List.of(SwarmRepair.FORCE)));
    return RepairWay.of(steps);
  }

  private static RepairWay withAutolock(String name) {
    var notes = new ArrayList<String>();
    notes.add("do not force a new cluster on %s. %s".formatted(name, DockerFlaws.AUTOLOCK));
    notes.addAll(DockerFlaws.WAYS_WITH_AUTOLOCK);
    return new RepairWay(notes, List.of());
  }

  /** Restores a backup on its original machine: it works only at the address in its log. */
  private RepairWay restore(DataCopy copy, Set<String> gone) {
    SwarmCopies.Backup backup = copies.backup(copy);
    String target = backup.origin();
    if (!backup.unlockKey().isEmpty() && !backup.isAlone()) {
      return RepairWay.note(
          copy.describe() + " was made with autolock, so it cannot be forced after a restore");
    }
    var steps = new ArrayList<RepairStep>();
    var lines = new ArrayList<String>();
    if (gone.contains(target)) {
      lines.add("replace %s  # a new machine with its name and address".formatted(target));
    } else if (!machine(target).powered()) {
      steps.add(RepairStep.start(target));
    }
    lines.addAll(putBack(copy, target));
    if (!backup.isAlone()) {
      lines.add(SwarmRepair.FORCE);
    }
    steps.add(
        new RepairStep(RepairStep.Kind.LAST_RESORT, "restore " + copy.describe(), target, lines));
    if (!backup.unlockKey().isEmpty()) {
      steps.add(unlock(target, backup.unlockKey(), true));
    }
    return RepairWay.of(steps);
  }

  @Override
  public RepairWay rebuild(Quorum group, Set<String> gone) {
    return new SwarmRebuild(world, inventory, copies, group, gone).way();
  }
}
