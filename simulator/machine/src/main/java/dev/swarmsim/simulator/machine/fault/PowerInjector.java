package dev.swarmsim.simulator.machine.fault;

import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.machine.NodeSoftware;
import dev.swarmsim.simulator.machine.NodeSoftware.Start;
import dev.swarmsim.simulator.machine.SimMachine;
import dev.swarmsim.simulator.machine.disk.CrashMode;
import dev.swarmsim.simulator.machine.disk.SimDisk;
import dev.swarmsim.simulator.scenario.NodeFault;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Crashes, shuts down, restarts and replaces machines. */
public final class PowerInjector {
  /** An orderly stop of one machine, from the signal until the next start. */
  private static final class Stop {
    private boolean finished;
    private boolean restartRequested;
  }

  private final Infrastructure infrastructure;
  private final TreeMap<String, Stop> stops = new TreeMap<>();

  PowerInjector(Infrastructure infrastructure) {
    this.infrastructure = infrastructure;
  }

  /**
   * Cuts the power of machines: containers stop, and connections go silent.
   *
   * @param losing what happens to unsynced writes
   */
  public Injection crash(List<String> names, NodeFault.Losing losing) {
    var injection = new Injection(infrastructure);
    for (String name : names) {
      if (!infrastructure.machine(name).powered()) {
        injection.miss(name, name + " is already off");
        continue;
      }
      boolean led = infrastructure.installed().targets().leader().equals(Optional.of(name));
      infrastructure.endProcesses(name);
      int containers = infrastructure.node(name).powerOff();
      infrastructure.powerOff(name);
      long writes = crashDisk(name, losing);
      interruptStop(name);
      injection.log("%s%s loses power%s".formatted(name, led ? ", the leader," : "", lost(writes)));
      injection.add(new FaultEffect.PowerLost(name, writes, containers));
    }
    infrastructure.changed();
    return injection;
  }

  /** Returns the number of lost writes. */
  private long crashDisk(String name, NodeFault.Losing losing) {
    CrashMode mode =
        switch (losing) {
          case NOTHING -> CrashMode.KEEP;
          case UNSYNCED -> CrashMode.LOSE_UNSYNCED;
          case TORN -> CrashMode.TEAR;
        };
    return infrastructure
        .machine(name)
        .disk()
        .crash(mode, infrastructure.randomNow("crash", name))
        .lostWrites();
  }

  private static String lost(long writes) {
    return writes == 0
        ? ""
        : writes == 1
            ? "; one write that was not synced is lost"
            : "; " + writes + " writes that were not synced are lost";
  }

  /**
   * Arms a crash point on each target machine.
   *
   * @param then receives each machine's name after it has crashed
   */
  public Injection crashAt(NodeFault.CrashAt fault, Consumer<String> then) {
    var injection = new Injection(infrastructure);
    for (String name : fault.target().names()) {
      Runnable crash =
          () -> {
            injection.log(
                "%s reaches %s, occurrence %d".formatted(name, fault.point(), fault.nth()));
            crash(List.of(name), fault.losing()).effects().forEach(injection::add);
            then.accept(name);
          };
      infrastructure
          .machine(name)
          .crashTrigger()
          .set(fault.point(), fault.nth(), () -> infrastructure.queue().after(0, crash));
    }
    return injection;
  }

  /**
   * Stops programs as {@code systemctl stop} does. The processes end first and notify no other
   * node. Then the containers get their grace period.
   *
   * @param powerOff whether the machines then sync their disks and power off
   */
  public Injection stop(List<String> names, boolean powerOff) {
    var injection = new Injection(infrastructure);
    for (String name : names) {
      SimMachine machine = infrastructure.machine(name);
      NodeSoftware node = infrastructure.node(name);
      if (powerOff ? !machine.powered() : !machine.hasProcess()) {
        injection.miss(
            name,
            powerOff
                ? name + " is already off"
                : "no %s runs on %s".formatted(String.join(" or ", node.programs()), name));
        continue;
      }
      machine.processes().forEach(process -> infrastructure.kill(name, process));
      var effect = new FaultEffect.ShutDown(name, powerOff ? List.of() : node.programs());
      injection.log(effect.subject() + " shuts down");
      injection.add(effect);
      var stop = new Stop();
      stops.put(name, stop);
      var _ =
          node.stopContainers()
              .thenRun(() -> infrastructure.queue().after(0, () -> finish(name, stop, powerOff)));
    }
    infrastructure.changed();
    return injection;
  }

  /** Returns whether an orderly stop of a machine is still waiting for its containers. */
  public boolean isStopping(String name) {
    return stops.containsKey(name) && !stops.get(name).finished;
  }

  private void finish(String name, Stop stop, boolean powerOff) {
    if (!stop.equals(stops.get(name))) {
      return;
    }
    stop.finished = true;
    infrastructure.node(name).stopped();
    if (powerOff) {
      infrastructure.powerOff(name);
      crashDisk(name, NodeFault.Losing.NOTHING);
    }
    infrastructure.changed();
    if (stop.restartRequested) {
      restart(List.of(name));
    }
  }

  /** Abandons a stop in progress, because the machine has lost power or must start now. */
  void interruptStop(String name) {
    stops.computeIfPresent(name, (_, stop) -> stop.finished ? stop : null);
  }

  /**
   * Returns whether a machine is to start again, but its orderly stop still waits for containers.
   */
  public boolean delaysARestart() {
    return stops.values().stream().anyMatch(stop -> stop.restartRequested && !stop.finished);
  }

  /**
   * Starts machines that are off, programs that do not run, and their parts that have failed. A
   * machine in an orderly stop starts when its containers have ended.
   */
  public Injection restart(List<String> names) {
    var injection = new Injection(infrastructure);
    boolean any = false;
    for (String name : names) {
      boolean stopped = !infrastructure.stoppedPrograms(name).isEmpty();
      any |= stopped || infrastructure.node(name).hasFailed();
      infrastructure.node(name).restartFailed();
      Stop stop = stops.get(name);
      if (stop != null && !stop.finished) {
        stop.restartRequested = true;
      } else if (stopped) {
        injection.log(name + " starts");
        infrastructure.start(
            name,
            stops.remove(name) != null
                ? Start.CLEAN
                : infrastructure.machine(name).powered()
                    ? Start.AFTER_KILL
                    : Start.AFTER_POWER_LOSS);
      }
    }
    if (!any) {
      String all = String.join(", ", names);
      injection.miss(
          all,
          "nothing to restart: %s %s already".formatted(all, names.size() == 1 ? "runs" : "run"));
    }
    infrastructure.changed();
    return injection;
  }

  /** Replaces machines with empty ones of the same name, and starts them. */
  public Injection replace(List<String> names) {
    var injection = new Injection(infrastructure);
    for (String name : names) {
      SimDisk disk = infrastructure.machine(name).disk();
      infrastructure.endProcesses(name);
      injection.add(new FaultEffect.Replaced(name, disk.usedBytes()));
      stops.remove(name);
      infrastructure.node(name).wipe();
      disk.wipe();
      infrastructure.powerOff(name);
      injection.log(name + " is replaced by an empty machine");
      infrastructure.start(name, Start.CLEAN);
    }
    infrastructure.changed();
    return injection;
  }
}
