package dev.swarmsim.simulator.machine.fault;

import dev.swarmsim.raft.storage.LogDump;
import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.machine.disk.DiskFaultState;
import dev.swarmsim.simulator.machine.disk.SimDisk;
import dev.swarmsim.simulator.scenario.DiskFault;
import dev.swarmsim.simulator.scenario.Distribution;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;

/**
 * Applies faults to disks. A fault has no effect on a disk that nothing writes to, such as a
 * worker's.
 */
public final class DiskInjector {
  private static final int BITS = 8;

  /** The minimum record size: this many bytes at the end of a log belong to its last record. */
  private static final int MIN_RECORD_BYTES = 8;

  private final Infrastructure infrastructure;

  DiskInjector(Infrastructure infrastructure) {
    this.infrastructure = infrastructure;
  }

  /**
   * Changes one bit of each machine's Raft log.
   *
   * @param in a file by its name, or {@link DiskFault.Rot#LAST_RECORD}; empty for any place
   */
  public Injection rot(List<String> names, Optional<String> in) {
    var injection = new Injection(infrastructure);
    names.forEach(name -> rot(name, in).ifPresent(injection::add));
    if (!injection.effects().isEmpty()) {
      injection.log("bit rot: " + FaultEffect.describe(injection.effects()));
    }
    return injection;
  }

  private Optional<FaultEffect> rot(String name, Optional<String> in) {
    SimDisk disk = infrastructure.machine(name).disk();
    List<ByteRange> ranges = ranges(disk, log(name), in);
    if (ranges.isEmpty()) {
      return Optional.empty();
    }
    RandomGenerator random = infrastructure.randomNow("rot", name);
    boolean newest = in.filter(DiskFault.Rot.LAST_RECORD::equals).isPresent();
    ByteRange hit = newest ? ranges.getLast() : ranges.get(random.nextInt(ranges.size()));
    int offset = hit.from() + random.nextInt(hit.to() - hit.from());
    int bit = random.nextInt(BITS);
    disk.flipBit(hit.path(), offset, bit);
    return Optional.of(new FaultEffect.BitFlipped(name, hit.path(), offset, bit));
  }

  /** A byte range of a file; {@code to} is exclusive. */
  private record ByteRange(String path, int from, int to) {}

  /** Returns the ranges in which a bit may flip. */
  private static List<ByteRange> ranges(SimDisk disk, List<String> log, Optional<String> in) {
    var found = new ArrayList<ByteRange>();
    String newest = log.stream().filter(path -> path.endsWith(".wal")).reduce("", (_, b) -> b);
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
    return infrastructure.machine(name).disk().damaged();
  }

  /** Returns the files of a machine's Raft log. */
  private List<String> log(String name) {
    return infrastructure.node(name).logDirectory().stream()
        .flatMap(directory ->
            infrastructure.machine(name).disk().paths().stream()
                .filter(path -> path.startsWith(directory + "/")))
        .toList();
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
  public Injection fill(List<String> names) {
    for (String name : names) {
      if (infrastructure.node(name).logDirectory().isEmpty()) {
        infrastructure.addFinding(
            "a full disk is not simulated on %s, which has no Raft log; on a real node, pulls and containers would fail, and a kubelet would evict pods"
                .formatted(name));
      }
    }
    return each(
        names,
        "is full",
        disk -> disk.faults().capacity(disk.usedBytes()),
        DiskFaultState::failed,
        FaultEffect.CallsFailed::new);
  }

  /** Frees disk space and restarts what a disk failure stopped. */
  public void empty(List<String> names) {
    repair(names, "has free space again", DiskFaultState::removeCapacityLimit);
  }

  /** Makes the next disk calls fail. */
  public Injection fail(List<String> names, DiskFault.On on, int times) {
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
        FaultEffect.CallsFailed::new);
  }

  /** Ends disk errors and restarts what a disk failure stopped. */
  public void repair(List<String> names) {
    repair(names, "works again", DiskFaultState::failNothing);
  }

  /** Sends the next write to a wrong offset. */
  public Injection misdirect(List<String> names) {
    var injection = new Injection(infrastructure);
    for (String name : names) {
      DiskFaultState state = infrastructure.machine(name).disk().faults();
      state.misdirect(infrastructure.randomNow("misdirect", name));
      injection.watch(() ->
          state.misdirected().isEmpty()
              ? List.of()
              : List.of(new FaultEffect.Misdirected(name, state.misdirected())));
    }
    return injection;
  }

  /** Makes the disks stop responding. */
  public Injection stall(List<String> names) {
    return each(
        names,
        "stalls",
        disk -> disk.faults().stall(),
        DiskFaultState::waited,
        FaultEffect.SyncsStalled::new);
  }

  /** Ends a stall. */
  public void release(List<String> names) {
    repair(names, "responds again", DiskFaultState::release);
  }

  /** Slows down only the disks. */
  public Injection slow(List<String> names, double factor) {
    return each(
        names,
        factor == 1 ? "is back to normal speed" : "is %s times slower".formatted(factor),
        disk -> disk.faults().slowness(factor),
        DiskFaultState::slowed,
        FaultEffect.SyncsSlowed::new);
  }

  /** Sets the time of each sync; empty for the usual one. */
  public Injection slowSyncs(List<String> names, Optional<Distribution> time) {
    return each(
        names,
        time.map(each -> "takes " + each + " for a sync").orElse("is back to normal speed"),
        disk -> disk.faults().latency(time.map(each -> each::draw)),
        DiskFaultState::slowed,
        FaultEffect.SyncsSlowed::new);
  }

  private Injection each(
      List<String> names,
      String becomes,
      Consumer<SimDisk> damage,
      ToLongFunction<DiskFaultState> counter,
      BiFunction<String, Long, FaultEffect> effect) {
    var injection = new Injection(infrastructure);
    for (String name : names) {
      SimDisk disk = infrastructure.machine(name).disk();
      injection.count(() -> counter.applyAsLong(disk.faults()), calls -> effect.apply(name, calls));
      damage.accept(disk);
      injection.log("the disk of %s %s".formatted(name, becomes));
    }
    return injection;
  }

  private void repair(List<String> names, String becomes, Consumer<DiskFaultState> repair) {
    for (String name : names) {
      repair.accept(infrastructure.machine(name).disk().faults());
      infrastructure.log("the disk of %s %s".formatted(name, becomes));
    }
    names.forEach(name -> infrastructure.node(name).restartFailed());
  }
}
