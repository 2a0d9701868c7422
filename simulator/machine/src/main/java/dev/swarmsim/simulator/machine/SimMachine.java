package dev.swarmsim.simulator.machine;

import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.machine.disk.SimDisk;
import dev.swarmsim.simulator.scenario.NodePlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One simulated computer: its power, disk and running processes. */
public final class SimMachine {
  private final NodePlan firstPlan;
  private final SimDisk disk;
  private final Runnable report;
  private final CrashTrigger crashTrigger = new CrashTrigger();
  private final List<SimProcess> processes = new ArrayList<>();
  private NodePlan plan;
  private boolean powered;
  private Runnable stateChanged = () -> {};

  SimMachine(NodePlan plan, SimDisk disk, Runnable report) {
    this.firstPlan = plan;
    this.plan = plan;
    this.disk = disk;
    this.report = report;
    disk.faults().onChange(report);
  }

  public String name() {
    return plan.name();
  }

  /** Returns the configuration as the scenario defines it. */
  public NodePlan firstPlan() {
    return firstPlan;
  }

  /** Returns the current configuration, including any resize. */
  public NodePlan plan() {
    return plan;
  }

  public void resize(NodePlan changed) {
    plan = changed;
  }

  public SimDisk disk() {
    return disk;
  }

  /** Returns the trigger for the crash points of a Raft member on this machine. */
  public CrashTrigger crashTrigger() {
    return crashTrigger;
  }

  public boolean powered() {
    return powered;
  }

  public void powered(boolean now) {
    powered = now;
    publishState();
  }

  /** Returns a copy of the list of processes, paused ones included, oldest first. */
  public List<SimProcess> processes() {
    return List.copyOf(processes);
  }

  /** Returns the process of this name, also while it is paused. */
  public Optional<SimProcess> process(String name) {
    for (SimProcess process : processes) {
      if (process.name().equals(name)) {
        return Optional.of(process);
      }
    }
    return Optional.empty();
  }

  /** Returns whether any process exists, even a paused one. */
  public boolean hasProcess() {
    return !processes.isEmpty();
  }

  /** Returns whether some process runs and is not paused. */
  public boolean up() {
    for (int i = 0; i < processes.size(); i++) {
      if (!processes.get(i).paused()) {
        return true;
      }
    }
    return false;
  }

  /** Registers a process; see {@link Infrastructure#start}. */
  public void add(SimProcess process) {
    processes.add(process);
    process.onPause(this::publishState, this::publishState);
    publishState();
  }

  /** Unregisters a process; see {@link Infrastructure#kill}. */
  public void remove(SimProcess process) {
    processes.remove(process);
    publishState();
  }

  /** Sets the callback that follows every change of power or processes, before the first. */
  public void onStateChange(Runnable callback) {
    stateChanged = callback;
  }

  /** Reports a change of {@link WorldPart#MACHINES} by the software on this machine. */
  public void reportChange() {
    report.run();
  }

  private void publishState() {
    report.run();
    stateChanged.run();
  }
}
