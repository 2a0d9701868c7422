package dev.swarmsim.simulator.scenario;

import static dev.swarmsim.simulator.scenario.FaultKey.FACTOR;
import static dev.swarmsim.simulator.scenario.FaultKey.TARGET;
import static dev.swarmsim.simulator.scenario.FaultKind.Trait.DEFERRED;
import static dev.swarmsim.simulator.scenario.FaultKind.Trait.HEALABLE;
import static dev.swarmsim.simulator.scenario.FaultKind.Trait.IN_TESTKIT;
import static dev.swarmsim.simulator.scenario.FaultKind.Trait.LASTS;
import static dev.swarmsim.simulator.scenario.FaultKind.Trait.PERMANENT;
import static dev.swarmsim.simulator.scenario.FaultKind.Trait.RECOVERY;

import dev.swarmsim.simulator.base.text.ByteSizes;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Faults of whole machines and their daemons.
 *
 * <p>Later releases add cases, so a switch needs a default.
 */
public sealed interface NodeFault extends Fault {

  /** Returns this family's rows of the {@link FaultCatalogue}. */
  static List<FaultKind<?>> kinds() {
    var losing =
        FaultKey.optional(
            "losing",
            ValueFormats.oneOf(List.of(Losing.values())),
            Losing.UNSYNCED,
            "what happens to unsynced writes");
    var point =
        FaultKey.required("point", ValueFormats.oneOf(List.of(Point.values())), "the crash point");
    var nth =
        FaultKey.optional(
            "nth",
            ValueFormats.integer(1, 1_000_000),
            1,
            "crash the nth time the point is reached");
    var memory = FaultKey.optional("memory", ValueFormats.BYTES, "the machine's new memory");
    var cpu = FaultKey.optional("cpu", ValueFormats.NANO_CPUS, "the machine's new number of CPUs");
    var process =
        FaultKey.optional("process", ValueFormats.PROGRAM, "on Kubernetes, only this process");
    var machine = FaultKey.subject(ValueFormats.ONE_NODE);
    var ip = FaultKey.required("ip", ValueFormats.IP, "the machine's new address");
    return List.of(
        FaultKind.of("crash", Crash.class, v -> new Crash(v.get(TARGET), v.get(losing)))
            .key(TARGET, Crash::target)
            .key(losing, Crash::losing)
            .traits(LASTS, IN_TESTKIT)
            .random("{crash: $NODES, losing: {any: [unsynced, unsynced, torn, nothing]}}")
            .help(
                "the machine loses power; by default unsynced writes are lost",
                "{crash: leader, losing: torn, for: 20s}"),
        FaultKind.of(
                "crash-at",
                CrashAt.class,
                v -> new CrashAt(v.get(TARGET), v.get(point), v.get(nth), v.get(losing)))
            .key(TARGET, CrashAt::target)
            .key(point, CrashAt::point)
            .key(nth, CrashAt::nth)
            .key(losing, CrashAt::losing)
            .traits(LASTS, DEFERRED)
            .random(
                "{crash-at: $NODES, point: {any: [before-write, between-writes, before-sync,"
                    + " after-sync, before-send, after-apply]}, nth: log:1..100, losing: {any:"
                    + " [unsynced, unsynced, torn, nothing]}}")
            .help(
                "the machine loses power when its manager reaches a crash point",
                "{crash-at: m3, point: before-sync, nth: 3, for: 20s}"),
        FaultKind.of(
                "kill",
                Killing.class,
                v ->
                    v.get(process)
                        .<Killing>map(one -> new KillProcess(v.get(TARGET), one))
                        .orElseGet(() -> new Kill(v.get(TARGET))))
            .key(TARGET, Killing::target)
            .key(process, Killing::only)
            .traits(LASTS, IN_TESTKIT)
            .random("{kill: $NODES}")
            .help("kills the daemon; the machine keeps running and loses no writes", "{kill: w1}"),
        FaultKind.of("stop", Stop.class, v -> new Stop(v.get(TARGET)))
            .key(TARGET, Stop::target)
            .traits(LASTS)
            .random("{stop: $NODES}")
            .help(
                "stops the daemon and its containers, as systemctl stop docker does",
                "{stop: w1, for: 2s}"),
        FaultKind.of("shutdown", Shutdown.class, v -> new Shutdown(v.get(TARGET)))
            .key(TARGET, Shutdown::target)
            .traits(LASTS)
            .random("{shutdown: $NODES}")
            .help(
                "an orderly stop, then the machine powers off; with a duration, a reboot",
                "{shutdown: w1, for: 1m}"),
        FaultKind.of("readdress", Readdress.class, v -> new Readdress(v.get(machine), v.get(ip)))
            .key(machine, Readdress::target)
            .key(ip, Readdress::ip)
            .traits(PERMANENT)
            .help(
                "the machine gets another IP address, which makes a manager unreachable",
                "{readdress: w1, ip: 192.168.7.20}"),
        FaultKind.of("time-out", TimeOut.class, v -> new TimeOut(v.get(TARGET)))
            .key(TARGET, TimeOut::target)
            .help("the manager's election timeout expires now", "{time-out: m2}"),
        FaultKind.of(
                "restart",
                Restarting.class,
                v ->
                    v.get(process)
                        .<Restarting>map(one -> new RestartProcess(v.get(TARGET), one))
                        .orElseGet(() -> new Restart(v.get(TARGET))))
            .key(TARGET, Restarting::target)
            .key(process, Restarting::only)
            .traits(RECOVERY)
            .help("starts crashed machines and killed daemons", "{restart: all}"),
        FaultKind.of(
                "pause",
                Pausing.class,
                v ->
                    v.get(process)
                        .<Pausing>map(one -> new PauseProcess(v.get(TARGET), one))
                        .orElseGet(() -> new Pause(v.get(TARGET))))
            .key(TARGET, Pausing::target)
            .key(process, Pausing::only)
            .traits(LASTS, IN_TESTKIT)
            .random("{pause: $NODES}")
            .help("suspends the daemon; its connections stay open", "{pause: leader, for: 15s}"),
        FaultKind.of(
                "resume",
                Resuming.class,
                v ->
                    v.get(process)
                        .<Resuming>map(one -> new ResumeProcess(v.get(TARGET), one))
                        .orElseGet(() -> new Resume(v.get(TARGET))))
            .key(TARGET, Resuming::target)
            .key(process, Resuming::only)
            .traits(RECOVERY)
            .help("resumes a paused daemon", "{resume: m1}"),
        FaultKind.of("replace", Replace.class, v -> new Replace(v.get(TARGET)))
            .key(TARGET, Replace::target)
            .traits(PERMANENT)
            .random("{replace: a-live-worker}")
            .help(
                "replaces the machine with one that has the same name and an empty disk",
                "{replace: w2}"),
        FaultKind.of("slow", Slow.class, v -> new Slow(v.get(TARGET), v.get(FACTOR)))
            .key(TARGET, Slow::target)
            .key(FACTOR, Slow::factor)
            .traits(LASTS, HEALABLE, IN_TESTKIT)
            .random("{slow: $NODES, factor: log:2..200}")
            .help(
                "slows down the machine's disk and containers", "{slow: w1, factor: 20, for: 30s}"),
        FaultKind.of(
                "shrink", Shrink.class, v -> new Shrink(v.get(TARGET), v.get(memory), v.get(cpu)))
            .key(TARGET, Shrink::target)
            .key(memory, Shrink::memoryBytes)
            .key(cpu, Shrink::nanoCpus)
            .require(
                v -> v.get(memory).isPresent() || v.get(cpu).isPresent(),
                "shrink needs \"memory\" or \"cpu\", or both, as in memory: 2g")
            .traits(LASTS)
            .random(
                "{any: [{shrink: a-live-worker, memory: {any: [1g, 2g, 3g]}}, {shrink:"
                    + " a-live-worker, cpu: {any: [0.5, 1, 2]}}]}")
            .help(
                "reduces the machine's memory, CPUs or both", "{shrink: w1, memory: 2g, cpu: 1}"));
  }

  /**
   * The machine loses power: its processes end.
   *
   * @param losing what happens to unsynced writes
   */
  record Crash(Target target, Losing losing) implements NodeFault {
    /** Creates a crash that loses unsynced writes. */
    public Crash(Target target) {
      this(target, Losing.UNSYNCED);
    }

    @Override
    public String toString() {
      return "crash " + target + (losing == Losing.UNSYNCED ? "" : " losing " + losing);
    }
  }

  /**
   * The machine loses power when its manager reaches a crash point for the nth time after this
   * step. {@code for:} counts from the crash.
   *
   * @param target the machines; each counts separately
   * @param point the crash point
   * @param nth the occurrence that triggers the crash, from 1
   * @param losing what happens to unsynced writes
   */
  record CrashAt(Target target, Point point, int nth, Losing losing) implements NodeFault {
    @Override
    public String toString() {
      return "crash %s at %s, time %d%s"
          .formatted(target, point, nth, losing == Losing.UNSYNCED ? "" : " losing " + losing);
    }
  }

  /**
   * A fault or a recovery that takes the key {@code process}.
   *
   * <p>Later releases add cases, so a switch needs a default.
   */
  sealed interface WithProcess extends NodeFault {

    Target target();

    /** Returns the one program; empty for all. */
    default Optional<KubeProgram> only() {
      return Optional.empty();
    }
  }

  /** A fault of all processes of some machines, or of one program on them. */
  sealed interface OfProcesses extends NodeFault, WithProcess {

    @Override
    Target target();

    @Override
    default Optional<KubeProgram> only() {
      return Optional.empty();
    }
  }

  /** The forms of {@code kill}. */
  sealed interface Killing extends OfProcesses {}

  /** The forms of {@code pause}. */
  sealed interface Pausing extends OfProcesses {}

  /** The forms of {@code restart}. */
  sealed interface Restarting extends WithProcess {}

  /** The forms of {@code resume}. */
  sealed interface Resuming extends WithProcess {}

  /** Kills one process, which stays down until the fault ends or the machine is restarted. */
  record KillProcess(Target target, KubeProgram program) implements Killing {
    @Override
    public Optional<KubeProgram> only() {
      return Optional.of(program);
    }

    @Override
    public String toString() {
      return "kill %s on %s".formatted(program, target);
    }
  }

  /** Suspends one process. */
  record PauseProcess(Target target, KubeProgram program) implements Pausing {
    @Override
    public Optional<KubeProgram> only() {
      return Optional.of(program);
    }

    @Override
    public String toString() {
      return "pause %s on %s".formatted(program, target);
    }
  }

  /** Starts one process of a machine that is on. */
  record RestartProcess(Target target, KubeProgram program) implements Restarting {
    @Override
    public Optional<KubeProgram> only() {
      return Optional.of(program);
    }

    @Override
    public String toString() {
      return "restart %s on %s".formatted(program, target);
    }
  }

  /** Resumes one paused process. */
  record ResumeProcess(Target target, KubeProgram program) implements Resuming {
    @Override
    public Optional<KubeProgram> only() {
      return Optional.of(program);
    }

    @Override
    public String toString() {
      return "resume %s on %s".formatted(program, target);
    }
  }

  /** Kills the daemon; the machine keeps running and loses no writes. */
  record Kill(Target target) implements NodeFault, Killing {
    @Override
    public String toString() {
      return "kill " + target;
    }
  }

  /** Stops the daemon in an orderly way: containers are stopped, and those of tasks removed. */
  record Stop(Target target) implements NodeFault {
    @Override
    public String toString() {
      return "stop " + target;
    }
  }

  /** Like {@link Stop}; then the machine powers off without losing writes. */
  record Shutdown(Target target) implements NodeFault {
    @Override
    public String toString() {
      return "shut down " + target;
    }
  }

  /**
   * Changes the IP address of one machine, whether it is on or off.
   *
   * @param ip the new IPv4 address
   */
  record Readdress(Target target, String ip) implements NodeFault {
    @Override
    public String toString() {
      return "readdress " + target + " to " + ip;
    }
  }

  /** Starts crashed machines and killed daemons, with their disks as they were left. */
  record Restart(Target target) implements NodeFault, Restarting {
    @Override
    public String toString() {
      return "restart " + target;
    }
  }

  /** Suspends the daemon, like SIGSTOP; its connections stay open. */
  record Pause(Target target) implements NodeFault, Pausing {
    @Override
    public String toString() {
      return "pause " + target;
    }
  }

  /** Resumes paused daemons. */
  record Resume(Target target) implements NodeFault, Resuming {
    @Override
    public String toString() {
      return "resume " + target;
    }
  }

  /** The election timeout of a follower or candidate expires immediately. */
  record TimeOut(Target target) implements NodeFault {
    @Override
    public String toString() {
      return "time out " + target;
    }
  }

  /** The machine is replaced by a new one of the same name with an empty disk. */
  record Replace(Target target) implements NodeFault {
    @Override
    public String toString() {
      return "replace " + target;
    }
  }

  /**
   * Slows down a machine's disk and containers.
   *
   * @param factor how many times slower, more than 1
   */
  record Slow(Target target, double factor) implements NodeFault {
    @Override
    public String toString() {
      return "slow %s by factor %s".formatted(target, factor);
    }
  }

  /**
   * Reduces a machine's resources. The swarm is notified, and running containers keep their share.
   *
   * @param memoryBytes the new memory; empty for no change
   * @param nanoCpus the new CPUs, in billionths of a CPU; empty for no change
   */
  record Shrink(Target target, Optional<Long> memoryBytes, Optional<Long> nanoCpus)
      implements NodeFault {
    @Override
    public String toString() {
      return "shrink %s%s%s"
          .formatted(
              target,
              memoryBytes.map(bytes -> " to memory " + ByteSizes.format(bytes)).orElse(""),
              nanoCpus.map(cpus -> " to cpus " + decimal(cpus)).orElse(""));
    }

    /** Formats a number of CPUs in scenario syntax. */
    public static String decimal(long nanoCpus) {
      return BigDecimal.valueOf(nanoCpus, 9).stripTrailingZeros().toPlainString();
    }
  }

  /** The effect of a power loss on unsynced writes. */
  enum Losing {
    /** All survive, as on a battery-backed disk. */
    NOTHING,
    /** All of them are lost. */
    UNSYNCED,
    /** A random part survives, and its last write is cut at a random byte. */
    TORN;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** A crash point in a manager's code. */
  enum Point {
    /** Raft has decided on a batch of writes, and none is written. */
    BEFORE_WRITE,
    /** Some writes of a batch are written; a batch of one has no such point. */
    BETWEEN_WRITES,
    /** A batch is written, and nothing is synced. */
    BEFORE_SYNC,
    /** A batch is synced, and no message has been sent. */
    AFTER_SYNC,
    /** A Raft message was about to be sent. */
    BEFORE_SEND,
    /** A committed entry has just reached the manager's store. */
    AFTER_APPLY;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }
}
