package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.disk.CrashMode;
import dev.swarmsim.simulator.host.ContainerShutdown;
import dev.swarmsim.simulator.world.node.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Stops daemons as {@code systemctl stop docker} does, and shuts machines down.
 *
 * <p>The API, the manager and the agent stop first and notify no other node. Then the containers
 * get their grace period, and those of tasks are removed.
 */
public final class OrderlyStops {
  /** One machine's stop, from the signal until the next start. */
  private static final class Stop {
    private boolean finished;
    private boolean restartRequested;
  }

  private final SimWorld world;
  private final TreeMap<String, Stop> stops = new TreeMap<>();

  OrderlyStops(SimWorld world) {
    this.world = world;
  }

  /**
   * Stops daemons and their containers.
   *
   * @param powerOff whether the machines then sync their disks and power off
   * @return a description of the effect; empty for none
   */
  public String stop(List<String> names, boolean powerOff) {
    var effects = new ArrayList<String>();
    for (String name : names) {
      Machine machine = world.machine(name);
      if (powerOff ? !machine.powered() : machine.process().isEmpty()) {
        world.faults().miss(powerOff ? name + " is already off" : "no Engine runs on " + name);
        continue;
      }
      world.faults().power().killDaemon(machine);
      String subject = powerOff ? name : "the Engine on " + name;
      world.faults().log(subject + " shuts down");
      effects.add(subject + " shut down");
      var stop = new Stop();
      stops.put(name, stop);
      var unused =
          ContainerShutdown.stopAll(machine.containers())
              .thenRun(() -> world.queue().after(0, () -> finish(machine, stop, powerOff)));
    }
    world.changed();
    return String.join(", ", effects);
  }

  private void finish(Machine machine, Stop stop, boolean powerOff) {
    String name = machine.hostname();
    if (!stop.equals(stops.get(name))) {
      return;
    }
    stop.finished = true;
    machine.containers().forgetTasks();
    if (powerOff) {
      machine.powered(false);
      world.wires().crash(name);
      var unused = machine.disk().crash(CrashMode.KEEP, world.faults().random("crash", name));
    }
    world.changed();
    if (stop.restartRequested) {
      world.faults().power().restart(List.of(name));
    }
  }

  /** Postpones a restart until the containers have stopped; returns false if there is no need. */
  boolean postponeRestart(String name) {
    Stop stop = stops.get(name);
    if (stop == null || stop.finished) {
      return false;
    }
    stop.restartRequested = true;
    return true;
  }

  /** Abandons a stop in progress, because the machine has lost power or must start now. */
  void interrupt(String name) {
    stops.computeIfPresent(name, (key, stop) -> stop.finished ? stop : null);
  }

  /** Forgets a machine's stop, and returns whether there was one. */
  boolean forget(String name) {
    return stops.remove(name) != null;
  }
}
