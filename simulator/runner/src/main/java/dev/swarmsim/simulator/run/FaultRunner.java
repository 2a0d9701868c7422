package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ClockFault;
import dev.swarmsim.simulator.scenario.ContainerFault;
import dev.swarmsim.simulator.scenario.DiskFault;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind.Trait;
import dev.swarmsim.simulator.scenario.LinkFault;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.world.ContainerFaults;
import dev.swarmsim.simulator.world.Faults;
import dev.swarmsim.simulator.world.OngoingFaults.Ongoing;
import dev.swarmsim.simulator.world.Overlaps;
import dev.swarmsim.simulator.world.SimWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Applies faults to the world and schedules their end. Targets must already be resolved.
 *
 * <p>This is the only dispatch over kinds of faults; everything else follows from the {@link
 * FaultCatalogue}.
 */
final class FaultRunner {
  private final SimWorld world;
  private final Faults faults;
  private final Overlaps overlaps;

  FaultRunner(SimWorld world) {
    this.world = world;
    this.faults = world.faults();
    this.overlaps = faults.overlaps();
  }

  /** A started fault: a description of its effect so far, and the action that ends it. */
  private record Begun(Supplier<String> effect, Runnable ends) {}

  /** Keys for {@link Overlaps}: {@code shrink} holds memory and CPUs separately. */
  private interface Memory {}

  private interface Processors {}

  /** Starts a fault. */
  void run(Fault fault, String id, Optional<Long> forNanos) {
    Optional<Begun> begun =
        switch (fault) {
          case NodeFault node -> begin(node, forNanos);
          case LinkFault link -> begin(link, id, forNanos);
          case DiskFault disk -> Optional.of(begin(disk));
          case ClockFault clock -> Optional.of(begin(clock));
          case ContainerFault container -> Optional.of(begin(container));
        };
    if (begun.isEmpty()) {
      return;
    }
    boolean heals = FaultCatalogue.has(fault, Trait.HEALABLE);
    Ongoing ongoing =
        faults
            .ongoing()
            .begin(
                new Ongoing(id, fault.toString(), heals, begun.get().effect(), begun.get().ends()));
    if (FaultCatalogue.has(fault, Trait.DEFERRED)) {
      // Its effect starts the timer.
      return;
    }
    forNanos.ifPresent(nanos -> world.queue().after(nanos, () -> faults.ongoing().end(ongoing)));
  }

  private Optional<Begun> begin(NodeFault fault, Optional<Long> forNanos) {
    return switch (fault) {
      case NodeFault.Crash(var target, var losing) -> {
        List<String> names = target.names();
        yield done(faults.power().crash(names, losing), down(names));
      }
      case NodeFault.CrashAt at ->
          Optional.of(
              new Begun(
                  faults.power().crashAt(at, name -> restartLater(name, forNanos)),
                  FaultRunner::nothing));
      case NodeFault.Kill(var target) -> {
        List<String> names = target.names();
        yield done(faults.kill(names), down(names));
      }
      case NodeFault.Stop(var target) ->
          done(faults.stops().stop(target.names(), false), down(target.names()));
      case NodeFault.Shutdown(var target) ->
          done(faults.stops().stop(target.names(), true), down(target.names()));
      case NodeFault.Readdress(var target, var ip) ->
          done(faults.addresses().change(target.names().getFirst(), ip), FaultRunner::nothing);
      case NodeFault.Pause(var target) -> {
        List<String> names = target.names();
        yield begun(faults.pause(names), hold(fault, names, faults::resume));
      }
      case NodeFault.Replace(var target) ->
          done(faults.power().replace(target.names()), FaultRunner::nothing);
      case NodeFault.Slow(var target, var factor) -> {
        List<String> names = target.names();
        yield begun(faults.slow(names, factor), hold(fault, names, factor, 1.0, faults::slow));
      }
      case NodeFault.TimeOut(var target) ->
          done(faults.clocks().timeOut(target.names()), FaultRunner::nothing);
      case NodeFault.Shrink shrink -> shrink(shrink);
      case NodeFault.Restart(var target) -> {
        faults.restart(target.names());
        yield Optional.empty();
      }
      case NodeFault.Resume(var target) -> {
        faults.resume(target.names());
        yield Optional.empty();
      }
    };
  }

  private Optional<Begun> shrink(NodeFault.Shrink shrink) {
    List<String> names = shrink.target().names();
    String effect = faults.resize(names, shrink.memoryBytes(), shrink.nanoCpus());
    var ends = new ArrayList<Runnable>();
    // One fault may reduce memory while another reduces CPUs.
    shrink
        .memoryBytes()
        .ifPresent(
            bytes ->
                ends.add(
                    overlaps.hold(
                        Memory.class,
                        names,
                        machines -> resize(machines, shrink.memoryBytes(), Optional.empty()),
                        faults::regrowMemory)));
    shrink
        .nanoCpus()
        .ifPresent(
            cpus ->
                ends.add(
                    overlaps.hold(
                        Processors.class,
                        names,
                        machines -> resize(machines, Optional.empty(), shrink.nanoCpus()),
                        faults::regrowProcessors)));
    return done(effect, () -> ends.forEach(Runnable::run));
  }

  private void resize(List<String> machines, Optional<Long> memory, Optional<Long> cpus) {
    var unused = faults.resize(machines, memory, cpus);
  }

  /** Keeps machines down until the last crash or kill that hit them has ended. */
  private Runnable down(List<String> names) {
    return overlaps.hold(NodeFault.Crash.class, names, FaultRunner::stay, faults::restart);
  }

  private void restartLater(String name, Optional<Long> forNanos) {
    Runnable restart = down(List.of(name));
    forNanos.ifPresent(
        nanos ->
            world
                .queue()
                .after(
                    nanos,
                    () -> {
                      if (!faults.ongoing().frozen()) {
                        restart.run();
                      }
                    }));
  }

  /** Holds machines for a fault without parameters. */
  private Runnable hold(Fault fault, List<String> names, Consumer<List<String>> restored) {
    return overlaps.hold(fault.getClass(), names, FaultRunner::stay, restored);
  }

  /** Holds machines for a fault with a value, such as a factor. */
  private <T> Runnable hold(
      Fault fault,
      List<String> names,
      T measure,
      T restored,
      BiFunction<List<String>, T, Supplier<String>> set) {
    return overlaps.hold(
        fault.getClass(),
        names,
        machines -> {
          var unused = set.apply(machines, measure);
        },
        machines -> {
          var unused = set.apply(machines, restored);
        });
  }

  private static Optional<Begun> done(String effect, Runnable ends) {
    return Optional.of(new Begun(() -> effect, ends));
  }

  private Optional<Begun> begin(LinkFault fault, String id, Optional<Long> forNanos) {
    Runnable heal = () -> faults.links().end(id);
    return switch (fault) {
      case LinkFault.Partition(var groups, var way) ->
          begun(faults.links().partition(id, sides(groups), in(way), out(way)), heal);
      case LinkFault.Ring(var target) -> begun(faults.links().ring(id, target.names()), heal);
      case LinkFault.Bridge(var target, var among) ->
          begun(faults.links().bridge(id, target.names().getFirst(), among.names()), heal);
      case LinkFault.Isolate(var target, var way) ->
          begun(faults.links().isolate(id, target.names(), in(way), out(way)), heal);
      case LinkFault.Delay(var target, var to, var by, var way) ->
          begun(faults.links().delay(id, target.names(), names(to), by, in(way), out(way)), heal);
      case LinkFault.Refuse(var target, var to) ->
          begun(
              faults.links().refuse(target.names(), names(to), true),
              () -> {
                var unused = faults.links().refuse(target.names(), names(to), false);
              });
      case LinkFault.Clog(var target, var to, var spells, var every) ->
          begun(faults.links().clog(id, target.names(), names(to), spells, every), heal);
      case LinkFault.Swizzle(var target) ->
          begun(
              faults.links().swizzle(id, target.names(), forNanos.orElseThrow()),
              () -> faults.links().endSwizzle(id, target.names()));
      case LinkFault.Garble(var how, var target, var to, var probability) ->
          begun(
              faults.datagrams().garble(how, target.names(), names(to), probability),
              () -> faults.datagrams().spare(how, target.names(), names(to), probability));
      case LinkFault.Reset(var target, var to) ->
          begun(faults.links().reset(target.names(), names(to)), FaultRunner::nothing);
      case LinkFault.Heal(var step) -> {
        faults.heal(step);
        yield Optional.empty();
      }
    };
  }

  private static Optional<Begun> begun(Supplier<String> effect, Runnable ends) {
    return Optional.of(new Begun(effect, ends));
  }

  private Begun begin(DiskFault fault) {
    return switch (fault) {
      case DiskFault.Rot(var target, var in) ->
          new Begun(faults.disks().rot(target.names(), in), FaultRunner::nothing);
      case DiskFault.Full(var target) ->
          new Begun(
              faults.disks().fill(target.names()),
              hold(fault, target.names(), faults.disks()::empty));
      case DiskFault.DiskError(var target, var on, var times) ->
          new Begun(
              faults.disks().fail(target.names(), on, times),
              hold(fault, target.names(), faults.disks()::repair));
      case DiskFault.Misdirect(var target) ->
          new Begun(faults.disks().misdirect(target.names()), FaultRunner::nothing);
      case DiskFault.Stall(var target) ->
          new Begun(
              faults.disks().stall(target.names()),
              hold(fault, target.names(), faults.disks()::release));
      case DiskFault.SlowDisk(var target, var factor) ->
          new Begun(
              faults.disks().slow(target.names(), factor),
              hold(fault, target.names(), factor, 1.0, faults.disks()::slow));
    };
  }

  private Begun begin(ClockFault fault) {
    return switch (fault) {
      case ClockFault.Drift(var target, var ppm) ->
          new Begun(
              faults.clocks().drift(target.names(), ppm),
              hold(fault, target.names(), ppm, 0L, faults.clocks()::drift));
      case ClockFault.Jump(var target, var by) ->
          new Begun(
              faults.clocks().jump(target.names(), by),
              () -> {
                var unused = faults.clocks().jump(target.names(), -by);
              });
    };
  }

  private Begun begin(ContainerFault fault) {
    return switch (fault) {
      case ContainerFault.Die(var tasks, var code) -> {
        String effect = faults.containers().die(tasks, code);
        yield new Begun(() -> effect, FaultRunner::nothing);
      }
      case ContainerFault.Unhealthy(var tasks) -> begun(faults.containers().unhealthy(tasks));
      case ContainerFault.Hang(var tasks) -> begun(faults.containers().hang(tasks));
      case ContainerFault.RegistryDown(var target) ->
          new Begun(
              faults.containers().registryDown(target.names(), true),
              hold(fault, target.names(), true, false, faults.containers()::registryDown));
    };
  }

  private static Begun begun(ContainerFaults.Hit hit) {
    return new Begun(hit::effect, hit.ends());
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

  private static List<List<String>> sides(List<Target> groups) {
    return groups.stream().map(Target::names).toList();
  }

  private static void nothing() {
    // One-shot faults have nothing to undo.
  }

  private static void stay(List<String> machines) {
    // The older fault is still in effect.
  }
}
