package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.disk.CrashMode;
import dev.swarmsim.simulator.disk.CrashReport;
import dev.swarmsim.simulator.host.ContainerRuntime;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.world.node.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Takes power and life from machines and their Engines, and gives it back. */
public final class PowerFaults {
  private final SimWorld world;

  /** Machines whose Engine could not go on. */
  private final TreeSet<String> failed = new TreeSet<>();

  PowerFaults(SimWorld world) {
    this.world = world;
  }

  /**
   * Machines lose power: containers end, connections go silent.
   *
   * @param losing what becomes of writes that were not synced
   * @return what it did, in words; empty for nothing
   */
  public String crash(List<String> names, NodeFault.Losing losing) {
    var effects = new ArrayList<String>();
    for (String name : names) {
      Machine machine = world.machine(name);
      if (!machine.powered()) {
        world.faults().miss(name + " is already off");
        continue;
      }
      boolean led = world.leader().equals(Optional.of(name));
      world.daemons().kill(machine);
      int ended = machine.containers().powerOff();
      machine.powered(false);
      world.wires().crash(name);
      CrashReport lost = machine.disk().crash(mode(losing), world.faults().dice("crash", name));
      world.log().forget(name);
      failed.remove(name);
      world
          .faults()
          .log("%s%s loses power%s".formatted(name, led ? ", the leader," : "", words(lost)));
      effects.add(
          "%s lost power, %s and %s"
              .formatted(
                  name,
                  EffectText.count(lost.lostWrites(), "write"),
                  EffectText.count(ended, "container")));
    }
    world.changed();
    return String.join(", ", effects);
  }

  private static CrashMode mode(NodeFault.Losing losing) {
    return switch (losing) {
      case NOTHING -> CrashMode.KEEP;
      case UNSYNCED -> CrashMode.LOSE_UNSYNCED;
      case TORN -> CrashMode.TEAR;
    };
  }

  /**
   * Machines lose power when their manager comes to a point of its code.
   *
   * @param fault the point, how often it is passed, and what is lost
   * @param then hears of each machine when it has lost power
   * @return who says what it has done so far
   */
  public Supplier<String> crashAt(NodeFault.CrashAt fault, Consumer<String> then) {
    List<String> names = fault.target().names();
    var crashed = new ArrayList<String>();
    for (String name : names) {
      world
          .machine(name)
          .crashPoint()
          .set(
              fault.point(),
              fault.nth(),
              () ->
                  world
                      .queue()
                      .after(
                          0,
                          () -> {
                            world
                                .faults()
                                .log(
                                    "%s comes to %s, time %d"
                                        .formatted(name, fault.point(), fault.nth()));
                            crashed.add(crash(List.of(name), fault.losing()));
                            then.accept(name);
                          }));
    }
    return () -> String.join(", ", crashed);
  }

  /** The Engine's process is killed; containers go on, connections are refused. */
  public String kill(List<String> names) {
    var effects = new ArrayList<String>();
    for (String name : names) {
      Machine machine = world.machine(name);
      if (machine.process().isEmpty()) {
        world.faults().miss("no Engine runs on " + name);
        continue;
      }
      killed(machine);
      world.faults().log("the Engine on " + name + " is killed");
      effects.add("the Engine on " + name + " killed");
    }
    world.changed();
    return String.join(", ", effects);
  }

  private void killed(Machine machine) {
    world.daemons().kill(machine);
    world.wires().kill(machine.hostname());
    world.log().forget(machine.hostname());
  }

  /** An Engine cannot go on and ends; containers go on. */
  void engineFails(Machine machine, String why) {
    killed(machine);
    failed.add(machine.hostname());
    world.faults().log("the Engine on %s stops: %s".formatted(machine.hostname(), why));
    world.changed();
  }

  /** Starts Engines that could not go on. */
  void restartFailed(List<String> names) {
    List<String> stopped = names.stream().filter(failed::contains).toList();
    if (!stopped.isEmpty()) {
      restart(stopped);
    }
  }

  /** Starts what does not run. Nodes that run are left alone. */
  public void restart(List<String> names) {
    boolean any = false;
    for (String name : names) {
      Machine machine = world.machine(name);
      if (machine.process().isEmpty()) {
        any = true;
        failed.remove(name);
        boolean powerLost = !machine.powered();
        world.faults().log(name + " starts");
        if (!powerLost) {
          // Containers of a killed Engine do not outlive its return (recorded: exit code 137).
          machine.containers().killAll();
        }
        world.boot(machine, powerLost ? ContainerRuntime.POWER_LOST : ContainerRuntime.KILLED);
      }
    }
    if (!any) {
      world
          .faults()
          .miss(
              "nothing to restart: %s %s already"
                  .formatted(String.join(", ", names), names.size() == 1 ? "runs" : "run"));
    }
    world.changed();
  }

  /** The machine is replaced by an empty one of the same name, and starts. */
  public String replace(List<String> names) {
    world.faults().overlaps().release(NodeFault.Crash.class, names);
    var effects = new ArrayList<String>();
    for (String name : names) {
      Machine machine = world.machine(name);
      world.daemons().kill(machine);
      String bytes = EffectText.count(machine.disk().usedBytes(), "byte");
      effects.add("%s lost %s".formatted(name, bytes));
      failed.remove(name);
      machine.containers().wipe();
      machine.networks().wipe();
      machine.disk().wipe();
      machine.saved(Optional.empty());
      machine.powered(false);
      world.wires().crash(name);
      world.log().forget(name);
      world.faults().log(name + " is replaced by an empty machine");
      world.boot(machine, 0);
    }
    world.changed();
    return String.join(", ", effects);
  }

  private static String words(CrashReport lost) {
    return switch ((int) lost.lostWrites()) {
      case 0 -> "";
      case 1 -> "; one write that was not synced is lost";
      default ->
          String.format(
              Locale.ROOT, "; %d writes that were not synced are lost", lost.lostWrites());
    };
  }
}
