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
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Crashes, kills, restarts and replaces machines and daemons. */
public final class PowerFaults {
  private final SimWorld world;

  PowerFaults(SimWorld world) {
    this.world = world;
  }

  /**
   * Cuts the power of machines: containers stop, and connections go silent.
   *
   * @param losing what happens to unsynced writes
   * @return a description of the effect; empty for none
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
      CrashReport lost = machine.disk().crash(mode(losing), world.faults().random("crash", name));
      world.log().forget(name);
      world.faults().stops().interrupt(name);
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
   * Arms a crash point on each target machine.
   *
   * @param fault the point, how often it is passed, and what is lost
   * @param then receives each machine's name after it has crashed
   * @return a description of the effect so far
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
                                    "%s reaches %s, occurrence %d"
                                        .formatted(name, fault.point(), fault.nth()));
                            crashed.add(crash(List.of(name), fault.losing()));
                            then.accept(name);
                          }));
    }
    return () -> String.join(", ", crashed);
  }

  /** Kills daemons; containers keep running, and new connections are rejected. */
  public String kill(List<String> names) {
    var effects = new ArrayList<String>();
    for (String name : names) {
      Machine machine = world.machine(name);
      if (machine.process().isEmpty()) {
        world.faults().miss("no Engine runs on " + name);
        continue;
      }
      killDaemon(machine);
      world.faults().log("the Engine on " + name + " is killed");
      effects.add("the Engine on " + name + " killed");
    }
    world.changed();
    return String.join(", ", effects);
  }

  void killDaemon(Machine machine) {
    world.daemons().kill(machine);
    world.wires().kill(machine.hostname());
    world.log().forget(machine.hostname());
  }

  /** Restarts managers that stopped with a fatal error. */
  void restartFailed(List<String> names) {
    names.forEach(name -> world.daemon(name).ifPresent(daemon -> daemon.membership().retry()));
  }

  /** Starts stopped machines and daemons, and failed swarm components. */
  public void restart(List<String> names) {
    boolean any = false;
    for (String name : names) {
      Machine machine = world.machine(name);
      any |= machine.process().isEmpty() || world.hasFailed(name);
      if (machine.process().isPresent()) {
        restartFailed(List.of(name));
      } else if (!world.faults().stops().postponeRestart(name)) {
        start(machine);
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

  private void start(Machine machine) {
    world.faults().log(machine.hostname() + " starts");
    if (world.faults().stops().forget(machine.hostname())) {
      world.boot(machine, 0);
    } else if (machine.powered()) {
      // A restarting daemon kills its old containers (recorded: exit code 137).
      machine.containers().killAll();
      world.boot(machine, ContainerRuntime.KILLED);
    } else {
      world.boot(machine, ContainerRuntime.POWER_LOST);
    }
  }

  /** Replaces machines with empty ones of the same name, and starts them. */
  public String replace(List<String> names) {
    world.faults().overlaps().release(NodeFault.Crash.class, names);
    var effects = new ArrayList<String>();
    for (String name : names) {
      Machine machine = world.machine(name);
      world.daemons().kill(machine);
      String bytes = EffectText.count(machine.disk().usedBytes(), "byte");
      effects.add("%s lost %s".formatted(name, bytes));
      world.faults().stops().forget(name);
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
