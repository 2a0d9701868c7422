package dev.swarmsim.simulator.world;

import dev.swarmsim.raft.storage.LogDump;
import dev.swarmsim.simulator.disk.DiskFaultState;
import dev.swarmsim.simulator.disk.SimDisk;
import dev.swarmsim.simulator.scenario.DiskFault;
import dev.swarmsim.simulator.world.node.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Applies faults to disks. Only managers' logs are stored there, so a worker's disk fault has no
 * effect. Each returned supplier describes the fault's effect so far; empty for none.
 */
public final class DiskFaults {
  private static final int BITS = 8;

  /** The minimum record size: this many bytes at the end of a log belong to its last record. */
  private static final int MIN_RECORD_BYTES = 8;

  private final SimWorld world;

  DiskFaults(SimWorld world) {
    this.world = world;
  }

  /**
   * Changes one bit of each manager's log.
   *
   * @param in a file by its name, or {@link DiskFault.Rot#LAST_RECORD}; empty for any place
   */
  public Supplier<String> rot(List<String> names, Optional<String> in) {
    String rotten =
        names.stream()
            .map(name -> rot(name, in))
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining(", "));
    if (!rotten.isEmpty()) {
      world.faults().log("bit rot: " + rotten);
    }
    return () -> rotten;
  }

  private String rot(String name, Optional<String> in) {
    SimDisk disk = world.machine(name).disk();
    List<ByteRange> ranges = ranges(disk, log(name), in);
    if (ranges.isEmpty()) {
      return "";
    }
    RandomGenerator random = world.faults().random("rot", name);
    boolean newest = in.filter(DiskFault.Rot.LAST_RECORD::equals).isPresent();
    ByteRange hit = newest ? ranges.getLast() : ranges.get(random.nextInt(ranges.size()));
    int offset = hit.from() + random.nextInt(hit.to() - hit.from());
    int bit = random.nextInt(BITS);
    disk.flipBit(hit.path(), offset, bit);
    return "bit %d of byte %d of %s on %s".formatted(bit, offset, hit.path(), name);
  }

  /** A byte range of a file; {@code to} is exclusive. */
  private record ByteRange(String path, int from, int to) {}

  /** Returns the ranges in which a bit may flip. */
  private static List<ByteRange> ranges(SimDisk disk, List<String> log, Optional<String> in) {
    var found = new ArrayList<ByteRange>();
    String newest = log.stream().filter(path -> path.endsWith(".wal")).reduce("", (a, b) -> b);
    for (String path : log) {
      int used = used(disk, path);
      ByteRange whole = new ByteRange(path, 0, used);
      ByteRange range =
          switch (in.orElse("")) {
            case "" -> whole;
            case DiskFault.Rot.LAST_RECORD ->
                new ByteRange(
                    path,
                    path.endsWith(".wal") ? Math.max(0, used - MIN_RECORD_BYTES) : used,
                    used);
            case DiskFault.Rot.OLD_RECORDS ->
                path.equals(newest)
                    ? new ByteRange(path, 0, (int) LogDump.lastRecord(disk, path).orElse(0))
                    : whole;
            default -> path.endsWith("/" + in.get()) ? whole : new ByteRange(path, 0, 0);
          };
      if (range.to() > range.from()) {
        found.add(range);
      }
    }
    return found;
  }

  /** Returns whether a machine's disk holds corrupted data. */
  public boolean damaged(String name) {
    return world.machine(name).disk().damaged();
  }

  /** Returns the files of a manager's log; a node that is about to become one has none yet. */
  private List<String> log(String name) {
    Machine machine = world.machine(name);
    return machine
        .saved()
        .filter(saved -> saved.raftId() > 0)
        .map(saved -> "raft-" + new dev.swarmsim.raft.MemberId(saved.raftId()) + "/")
        .map(
            directory ->
                machine.disk().paths().stream().filter(p -> p.startsWith(directory)).toList())
        .orElse(List.of());
  }

  /** Returns the written length of a file; preallocated space holds zeros. */
  private static int used(SimDisk disk, String path) {
    byte[] content = disk.read(path);
    int used = content.length;
    while (used > 0 && content[used - 1] == 0) {
      used--;
    }
    return used;
  }

  /** Fills the disks. */
  public Supplier<String> fill(List<String> names) {
    return each(
        names,
        "is full",
        disk -> disk.faults().capacity(disk.usedBytes()),
        DiskFaultState::failed,
        "call failed",
        "calls failed");
  }

  /** Frees disk space and restarts managers that a disk failure stopped. */
  public void empty(List<String> names) {
    cure(names, "has free space again", ills -> ills.removeCapacityLimit());
  }

  /** Makes the next disk calls fail. */
  public Supplier<String> fail(List<String> names, DiskFault.On on, int times) {
    return each(
        names,
        "is about to fail",
        disk -> {
          switch (on) {
            case WRITE -> disk.faults().failWrites(times);
            case SYNC -> disk.faults().failSyncs(times);
            case ANY -> disk.faults().failCalls(times);
          }
        },
        DiskFaultState::failed,
        "call failed",
        "calls failed");
  }

  /** Ends disk errors and restarts managers that a disk failure stopped. */
  public void repair(List<String> names) {
    cure(names, "works again", DiskFaultState::failNothing);
  }

  /** Sends the next write to a wrong offset. */
  public Supplier<String> misdirect(List<String> names) {
    for (String name : names) {
      world.machine(name).disk().faults().misdirect(world.faults().random("misdirect", name));
    }
    return () ->
        names.stream()
            .map(name -> world.machine(name).disk().faults().misdirected())
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining(", "));
  }

  /** Makes the disks stop responding. */
  public Supplier<String> stall(List<String> names) {
    return each(
        names,
        "stalls",
        disk -> disk.faults().stall(),
        DiskFaultState::waited,
        "sync waited",
        "syncs waited");
  }

  /** Ends a stall. */
  public void release(List<String> names) {
    cure(names, "responds again", DiskFaultState::release);
  }

  /** Slows down only the disks. */
  public Supplier<String> slow(List<String> names, double factor) {
    return each(
        names,
        factor == 1 ? "is back to normal speed" : "is %s times slower".formatted(factor),
        disk -> disk.faults().slowness(factor),
        DiskFaultState::slowed,
        "sync took longer",
        "syncs took longer");
  }

  private interface Damage {
    void apply(SimDisk disk);
  }

  private Supplier<String> each(
      List<String> names,
      String becomes,
      Damage damage,
      Function<DiskFaultState, Long> counter,
      String one,
      String more) {
    var effects = new ArrayList<Supplier<String>>();
    for (String name : names) {
      SimDisk disk = world.machine(name).disk();
      long before = counter.apply(disk.faults());
      damage.apply(disk);
      world.faults().log("the disk of %s %s".formatted(name, becomes));
      effects.add(
          () -> {
            long now = counter.apply(disk.faults()) - before;
            return now == 0 ? "" : "%d %s on %s".formatted(now, now == 1 ? one : more, name);
          });
    }
    return () -> together(effects);
  }

  private interface Repair {
    void of(DiskFaultState ills);
  }

  private void cure(List<String> names, String becomes, Repair cure) {
    for (String name : names) {
      cure.of(world.machine(name).disk().faults());
      world.faults().log("the disk of %s %s".formatted(name, becomes));
    }
    world.faults().power().restartFailed(names);
  }

  /** Joins the non-empty effect descriptions. */
  static String together(List<Supplier<String>> effects) {
    return effects.stream()
        .map(Supplier::get)
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining(", "));
  }
}
