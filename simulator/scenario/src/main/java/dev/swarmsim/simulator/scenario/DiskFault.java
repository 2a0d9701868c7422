package dev.swarmsim.simulator.scenario;

import static dev.swarmsim.simulator.scenario.FaultKey.TARGET;
import static dev.swarmsim.simulator.scenario.FaultKind.Trait.LASTS;
import static dev.swarmsim.simulator.scenario.FaultKind.Trait.PERMANENT;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Faults of disks. A failed write or sync stops the node's manager and agent, which then restart;
 * the Engine and its containers keep running.
 *
 * <p>Later releases add cases, so a switch needs a default.
 */
public sealed interface DiskFault extends Fault {

  /** Returns this family's rows of the {@link FaultCatalogue}. */
  static List<FaultKind<?>> kinds() {
    var in =
        FaultKey.optional(
            "in",
            ValueFormats.text(
                "[A-Za-z0-9][A-Za-z0-9._-]{0,99}",
                "last-record, old-records or the name of a log file"),
            "only this part of the log");
    var on = FaultKey.required("on", ValueFormats.oneOf(List.of(On.values())), "which calls fail");
    var times =
        FaultKey.optional("times", ValueFormats.integer(1, 1_000_000), 1, "how many calls fail");
    var factor = FaultKey.optional("factor", FaultKey.FACTORS, "how many times slower");
    var sync = FaultKey.optional("sync", ValueFormats.DISTRIBUTION, "how long each sync takes");
    return List.of(
        FaultKind.of("rot", Rot.class, v -> new Rot(v.get(TARGET), v.get(in)))
            .key(TARGET, Rot::target)
            .key(in, Rot::in)
            .traits(PERMANENT)
            .random("{rot: $MANAGER, in: old-records}")
            .help("flips one bit of the manager's log on disk", "{rot: m1, in: last-record}"),
        FaultKind.of("full", Full.class, v -> new Full(v.get(TARGET)))
            .key(TARGET, Full::target)
            .traits(LASTS)
            .random("{full: $NODES}")
            .help(
                "fills the disk; the next write that needs space stops the manager and the agent",
                "{full: m1, for: 20s}"),
        FaultKind.of(
                "disk-error",
                DiskError.class,
                v -> new DiskError(v.get(TARGET), v.get(on), v.get(times)))
            .key(TARGET, DiskError::target)
            .key(on, DiskError::on)
            .key(times, DiskError::times)
            .traits(LASTS)
            .random(
                "{disk-error: $NODES, on: {any: [write, sync, any]}, times: {any: [1, 1, 2, 9]}}")
            .help(
                "the next writes or syncs fail, which stops the manager and the agent",
                "{disk-error: m1, on: sync, times: 2, for: 20s}"),
        FaultKind.of("misdirect", Misdirect.class, v -> new Misdirect(v.get(TARGET)))
            .key(TARGET, Misdirect::target)
            .traits(PERMANENT)
            .random("{misdirect: $MANAGER}")
            .help("the next write goes to the wrong offset of its file", "{misdirect: m1}"),
        FaultKind.of("stall", Stall.class, v -> new Stall(v.get(TARGET)))
            .key(TARGET, Stall::target)
            .traits(LASTS)
            .random("{stall: $NODES}")
            .help("the disk stops responding, so syncs wait", "{stall: m1, for: 5s}"),
        FaultKind.of(
                "slow-disk",
                DiskFault.class,
                v ->
                    v.get(sync).isPresent()
                        ? new SlowSync(v.get(TARGET), v.get(sync).orElseThrow())
                        : new SlowDisk(v.get(TARGET), v.get(factor).orElseThrow()))
            .key(
                TARGET,
                fault ->
                    fault instanceof SlowSync slow ? slow.target() : ((SlowDisk) fault).target())
            .key(
                factor,
                fault ->
                    fault instanceof SlowDisk slow ? Optional.of(slow.factor()) : Optional.empty())
            .key(
                sync,
                fault ->
                    fault instanceof SlowSync slow ? Optional.of(slow.time()) : Optional.empty())
            .onlyIf(fault -> fault instanceof SlowDisk || fault instanceof SlowSync)
            .require(
                v -> v.get(factor).isPresent() != v.get(sync).isPresent(),
                "slow-disk needs either \"factor\", as in 50, or \"sync\", as in 7s")
            .traits(LASTS)
            .random("{slow-disk: $NODES, factor: log:2..1000}")
            .help(
                "slows down only the disk, by a factor or to a time for each sync",
                "{slow-disk: m1, factor: 50, for: 30s}"));
  }

  /**
   * Flips one stored bit. The damage shows when the log is read at the next start.
   *
   * @param in {@link #LAST_RECORD}, {@link #OLD_RECORDS}, or a file name without directories; empty
   *     for anywhere in the log
   */
  record Rot(Target target, Optional<String> in) implements DiskFault {
    /** The newest record of the log. */
    public static final String LAST_RECORD = "last-record";

    /**
     * Everything before the last record, including snapshots. The next start always detects damage
     * there, whereas a few bits of the last record make it look like a torn write.
     */
    public static final String OLD_RECORDS = "old-records";

    @Override
    public String toString() {
      return "rot " + target + in.map(where -> " in " + where).orElse("");
    }
  }

  /** The disk has no space left. */
  record Full(Target target) implements DiskFault {
    @Override
    public String toString() {
      return "full disk on " + target;
    }
  }

  /**
   * Disk calls fail.
   *
   * @param on which calls fail
   * @param times how many calls fail, from 1
   */
  record DiskError(Target target, On on, int times) implements DiskFault {
    @Override
    public String toString() {
      return "disk error on %s at %s%s"
          .formatted(target, on, times == 1 ? "" : ", " + times + " times");
    }
  }

  /** The next write goes to the wrong offset of its file. The damage shows when that is read. */
  record Misdirect(Target target) implements DiskFault {
    @Override
    public String toString() {
      return "misdirect a write on " + target;
    }
  }

  /** The disk stops responding, so syncs wait. */
  record Stall(Target target) implements DiskFault {
    @Override
    public String toString() {
      return "stalled disk on " + target;
    }
  }

  /**
   * Slows down only the disk.
   *
   * @param factor how many times slower, more than 1
   */
  record SlowDisk(Target target, double factor) implements DiskFault {
    @Override
    public String toString() {
      return "slow disk on %s by factor %s".formatted(target, factor);
    }
  }

  /** Lets each sync of the disk take a time, in place of the usual one. */
  record SlowSync(Target target, Distribution time) implements DiskFault {
    @Override
    public String toString() {
      return "slow disk on %s with syncs of %s".formatted(target, time);
    }
  }

  /** The disk calls that fail. */
  enum On {
    WRITE,
    SYNC,
    ANY;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
