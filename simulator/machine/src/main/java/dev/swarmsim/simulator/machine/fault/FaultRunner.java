package dev.swarmsim.simulator.machine.fault;

import dev.swarmsim.simulator.machine.FaultHolds;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ClockFault;
import dev.swarmsim.simulator.scenario.ContainerFault;
import dev.swarmsim.simulator.scenario.DiskFault;
import dev.swarmsim.simulator.scenario.Distribution;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind.Trait;
import dev.swarmsim.simulator.scenario.LinkFault;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.SiteFault;
import dev.swarmsim.simulator.scenario.StoreFault;
import dev.swarmsim.simulator.scenario.Target;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Applies the faults of a scenario and schedules their end.
 *
 * <p>This is the only dispatch over kinds of faults; everything else follows from the {@link
 * FaultCatalogue}.
 */
public final class FaultRunner {
  /** Kinds for {@link FaultHolds}: one fault may reduce memory while another reduces CPUs. */
  private interface MemoryShrunk {}

  private interface CpusShrunk {}

  private final Infrastructure infrastructure;
  private final Injectors faults;
  private final FaultHolds holds;

  public FaultRunner(Injectors faults) {
    this.infrastructure = faults.infrastructure();
    this.faults = faults;
    this.holds = faults.holds();
  }

  /**
   * Starts a fault.
   *
   * @param fault its targets must be resolved to names
   * @param id the name of its step
   * @param forNanos when it ends; empty if it lasts
   */
  public Injection run(Fault fault, String id, Optional<Long> forNanos) {
    Injection injection =
        switch (fault) {
          case NodeFault node -> inject(node, forNanos);
          case LinkFault link -> inject(link, id, forNanos);
          case DiskFault disk -> inject(disk);
          case ClockFault clock -> inject(clock);
          case ContainerFault container -> faults.intoSoftware(container);
          case SiteFault site -> faults.intoSoftware(site);
          case StoreFault store -> faults.intoSoftware(store);
        };
    if (!FaultCatalogue.has(fault, Trait.RECOVERY)) {
      var active =
          new ActiveFaults.Active(
              id, fault.toString(), FaultCatalogue.has(fault, Trait.HEALABLE), injection);
      faults.active().add(active);
      // The time of a deferred fault counts from its effect.
      if (forNanos.isPresent() && !FaultCatalogue.has(fault, Trait.DEFERRED)) {
        infrastructure.queue().after(forNanos.get(), () -> faults.active().end(active));
      }
    }
    return injection;
  }

  private Injection inject(NodeFault fault, Optional<Long> forNanos) {
    PowerInjector power = faults.power();
    return switch (fault) {
      case NodeFault.Crash(var target, var losing) ->
          ending(power.crash(target.names(), losing), keepDown(target.names()));
      case NodeFault.CrashAt at -> power.crashAt(at, name -> restartLater(name, forNanos));
      case NodeFault.Kill(var target) ->
          ending(
              faults.processes().kill(target.names(), Optional.empty()), keepDown(target.names()));
      case NodeFault.KillProcess(var target, var program) ->
          ending(
              faults.processes().kill(target.names(), Optional.of(program.processName())),
              holds.hold(
                  List.of("kill", program),
                  target.names(),
                  names -> faults.startProgram(names, program.processName())));
      case NodeFault.PauseProcess(var target, var program) ->
          ending(
              faults.processes().pause(target.names(), Optional.of(program.processName())),
              holds.hold(
                  List.of("pause", program),
                  target.names(),
                  names -> faults.resumeProgram(names, program.processName())));
      case NodeFault.Stop(var target) ->
          ending(power.stop(target.names(), false), keepDown(target.names()));
      case NodeFault.Shutdown(var target) ->
          ending(power.stop(target.names(), true), keepDown(target.names()));
      case NodeFault.Readdress readdress -> faults.intoSoftware(readdress);
      case NodeFault.Pause(var target) ->
          ending(
              faults.processes().pause(target.names(), Optional.empty()),
              hold(fault, target, faults::resume));
      case NodeFault.Replace(var target) -> faults.replace(target.names());
      case NodeFault.Slow(var target, var factor) ->
          set(fault, target, factor, 1.0, faults.resources()::slow);
      case NodeFault.TimeOut(var target) -> faults.clocks().timeOut(target.names());
      case NodeFault.Shrink shrink -> shrink(shrink);
      case NodeFault.Restart(var target) -> faults.restart(target.names());
      case NodeFault.RestartProcess(var target, var program) ->
          faults.restart(target.names(), program);
      case NodeFault.ResumeProcess(var target, var program) -> {
        holds.release(List.of("pause", program), target.names());
        yield faults.processes().resume(target.names(), Optional.of(program.processName()));
      }
      case NodeFault.Resume(var target) -> faults.resume(target.names());
    };
  }

  private Injection shrink(NodeFault.Shrink shrink) {
    ResourceInjector resources = faults.resources();
    List<String> names = shrink.target().names();
    Injection injection = resources.resize(names, shrink.memoryBytes(), shrink.nanoCpus());
    if (shrink.memoryBytes().isPresent()) {
      injection.onEnd(
          holds.hold(
              MemoryShrunk.class,
              names,
              again -> resources.resize(again, shrink.memoryBytes(), Optional.empty()),
              resources::restoreMemory));
    }
    if (shrink.nanoCpus().isPresent()) {
      injection.onEnd(
          holds.hold(
              CpusShrunk.class,
              names,
              again -> resources.resize(again, Optional.empty(), shrink.nanoCpus()),
              resources::restoreCpus));
    }
    return injection;
  }

  /** Keeps machines down until the last crash, kill or stop that hit them has ended. */
  private Runnable keepDown(List<String> names) {
    return holds.hold(NodeFault.Crash.class, names, faults::restart);
  }

  private void restartLater(String name, Optional<Long> forNanos) {
    Runnable restart = keepDown(List.of(name));
    if (forNanos.isPresent()) {
      infrastructure
          .queue()
          .after(
              forNanos.get(),
              () -> {
                if (!faults.active().frozen()) {
                  restart.run();
                }
              });
    }
  }

  private Injection inject(LinkFault fault, String id, Optional<Long> forNanos) {
    LinkInjector links = faults.links();
    Runnable heal = () -> links.end(id);
    return switch (fault) {
      case LinkFault.Partition(var groups, var way) ->
          ending(
              links.partition(id, groups.stream().map(Target::names).toList(), in(way), out(way)),
              heal);
      case LinkFault.Ring(var target) -> ending(links.ring(id, target.names()), heal);
      case LinkFault.Bridge(var target, var among) ->
          ending(links.bridge(id, target.names().getFirst(), among.names()), heal);
      case LinkFault.Isolate(var target, var way) ->
          ending(links.isolate(id, target.names(), in(way), out(way)), heal);
      case LinkFault.Delay(var target, var to, var by, var way) ->
          ending(links.delay(id, target.names(), names(to), by, in(way), out(way)), heal);
      case LinkFault.Refuse(var target, var to) ->
          ending(
              links.refuse(target.names(), names(to), true),
              () -> links.refuse(target.names(), names(to), false));
      case LinkFault.Clog(var target, var to, var spells, var every) ->
          ending(links.clog(id, target.names(), names(to), spells, every), heal);
      case LinkFault.Swizzle(var target) ->
          ending(
              links.swizzle(id, target.names(), forNanos.orElseThrow()),
              () -> links.endSwizzle(id, target.names()));
      case LinkFault.Garble(var how, var target, var to, var probability) ->
          ending(
              faults.datagrams().garble(how, target.names(), names(to), probability),
              () -> faults.datagrams().spare(how, target.names(), names(to), probability));
      case LinkFault.Reset(var target, var to) -> links.reset(target.names(), names(to));
      case LinkFault.Heal(var step) -> faults.heal(step);
    };
  }

  private Injection inject(DiskFault fault) {
    DiskInjector disks = faults.disks();
    return switch (fault) {
      case DiskFault.Rot(var target, var in) -> disks.rot(target.names(), in);
      case DiskFault.Full(var target) ->
          ending(disks.fill(target.names()), hold(fault, target, disks::empty));
      case DiskFault.DiskError(var target, var on, var times) ->
          ending(disks.fail(target.names(), on, times), hold(fault, target, disks::repair));
      case DiskFault.Misdirect(var target) -> disks.misdirect(target.names());
      case DiskFault.Stall(var target) ->
          ending(disks.stall(target.names()), hold(fault, target, disks::release));
      case DiskFault.SlowDisk(var target, var factor) ->
          set(fault, target, factor, 1.0, disks::slow);
      case DiskFault.SlowSync(var target, var time) ->
          set(fault, target, Optional.of(time), Optional.<Distribution>empty(), disks::slowSyncs);
    };
  }

  private Injection inject(ClockFault fault) {
    ClockInjector clocks = faults.clocks();
    return switch (fault) {
      case ClockFault.Drift(var target, var ppm) -> set(fault, target, ppm, 0L, clocks::drift);
      case ClockFault.Jump(var target, var by) ->
          ending(clocks.jump(target.names(), by), () -> clocks.jump(target.names(), -by));
    };
  }

  private static Injection ending(Injection injection, Runnable end) {
    injection.onEnd(end);
    return injection;
  }

  private Runnable hold(Fault fault, Target target, Consumer<List<String>> restore) {
    return holds.hold(fault.getClass(), target.names(), restore);
  }

  /** Applies a fault that sets a value, and the usual value again at its end. */
  private <T> Injection set(
      Fault fault, Target target, T value, T usual, BiFunction<List<String>, T, Injection> set) {
    return ending(
        set.apply(target.names(), value),
        holds.hold(
            fault.getClass(),
            target.names(),
            value,
            usual,
            (names, now) -> {
              var _ = set.apply(names, now);
            }));
  }

  private static boolean in(Action.Direction way) {
    return way != Action.Direction.OUT;
  }

  private static boolean out(Action.Direction way) {
    return way != Action.Direction.IN;
  }

  private static List<String> names(Optional<Target> target) {
    return target.map(Target::names).orElse(List.of());
  }
}
