package dev.swarmsim.simulator.machine.fault;

import dev.swarmsim.simulator.machine.FaultHolds;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.machine.NodeSoftware;
import dev.swarmsim.simulator.machine.SimMachine;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.KubeProgram;
import dev.swarmsim.simulator.scenario.NodeFault;
import java.util.List;
import java.util.Optional;

/** The injectors of one {@link Infrastructure}, and the recoveries that span several of them. */
public final class Injectors {
  private final Infrastructure infrastructure;
  private final FaultHolds holds = new FaultHolds();
  private final ActiveFaults active;
  private final PowerInjector power;
  private final ProcessInjector processes;
  private final ResourceInjector resources;
  private final LinkInjector links;
  private final DatagramInjector datagrams;
  private final DiskInjector disks;
  private final ClockInjector clocks;

  /**
   * Creates the injectors. They keep the state of faults, so an infrastructure has one instance.
   */
  public Injectors(Infrastructure infrastructure) {
    this.infrastructure = infrastructure;
    this.active = new ActiveFaults(infrastructure);
    this.power = new PowerInjector(infrastructure);
    this.processes = new ProcessInjector(infrastructure);
    this.resources = new ResourceInjector(infrastructure);
    this.links = new LinkInjector(infrastructure);
    this.datagrams = new DatagramInjector(infrastructure, links);
    this.disks = new DiskInjector(infrastructure);
    this.clocks = new ClockInjector(infrastructure);
  }

  public Infrastructure infrastructure() {
    return infrastructure;
  }

  public FaultHolds holds() {
    return holds;
  }

  public ActiveFaults active() {
    return active;
  }

  public PowerInjector power() {
    return power;
  }

  public ProcessInjector processes() {
    return processes;
  }

  public ResourceInjector resources() {
    return resources;
  }

  public LinkInjector links() {
    return links;
  }

  public DatagramInjector datagrams() {
    return datagrams;
  }

  public DiskInjector disks() {
    return disks;
  }

  public ClockInjector clocks() {
    return clocks;
  }

  /** Applies a fault of things that only the software has. */
  public Injection intoSoftware(Fault fault) {
    var injection = new Injection(infrastructure);
    infrastructure.installed().inject(fault, injection, holds);
    return injection;
  }

  /** Starts machines and programs, however many faults keep them down. */
  public Injection restart(List<String> names) {
    holds.release(NodeFault.Crash.class, names);
    return power.restart(names);
  }

  /** Starts one program of the machines that are on, however many faults keep it down. */
  Injection restart(List<String> names, KubeProgram program) {
    holds.release(List.of("kill", program), names);
    var injection = new Injection(infrastructure);
    String process = program.processName();
    for (String name : names) {
      if (!infrastructure.machine(name).powered()) {
        injection.miss(name, name + " is off; restart the whole machine");
      } else if (infrastructure.node(name).programs().contains(process)
          && !infrastructure.node(name).services().contains(process)) {
        injection.miss(
            name,
            "the %s on %s is a static pod, which only its kubelet starts".formatted(process, name));
      } else if (!infrastructure.stoppedPrograms(name).contains(process)) {
        injection.miss(name, "%s has no stopped %s".formatted(name, process));
      } else {
        injection.log("the %s on %s starts".formatted(process, name));
        infrastructure.start(name, process, NodeSoftware.Start.AFTER_KILL);
      }
    }
    infrastructure.changed();
    return injection;
  }

  /** Starts one program again, except where a fault keeps the whole machine down. */
  void startProgram(List<String> names, String program) {
    for (String name : names) {
      if (infrastructure.machine(name).powered()
          && !holds.isHeld(NodeFault.Crash.class, name)
          && infrastructure.stoppedPrograms(name).contains(program)) {
        infrastructure.log("the %s on %s starts".formatted(program, name));
        infrastructure.start(name, program, NodeSoftware.Start.AFTER_KILL);
      }
    }
    infrastructure.changed();
  }

  /** Resumes one program, except where a fault keeps the whole machine paused. */
  void resumeProgram(List<String> names, String program) {
    processes.resume(
        names.stream().filter(name -> !holds.isHeld(NodeFault.Pause.class, name)).toList(),
        Optional.of(program));
  }

  /** Replaces machines; no earlier fault keeps the new ones down. */
  public Injection replace(List<String> names) {
    holds.release(NodeFault.Crash.class, names);
    return power.replace(names);
  }

  /** Resumes all processes of machines, however many faults keep them paused. */
  public Injection resume(List<String> names) {
    holds.release(NodeFault.Pause.class, names);
    return processes.resume(names, Optional.empty());
  }

  /** Ends one link fault or slowdown, by the name of its step, or all of them. */
  public Injection heal(Optional<String> step) {
    var injection = new Injection(infrastructure);
    if (!active.heal(step, () -> links.heal(step))) {
      injection.miss(step.orElse("all"), "no link fault or slowdown to heal");
    }
    infrastructure.changed();
    return injection;
  }

  /** Ends all faults of these machines and of the links among them; others keep theirs. */
  public void revive(List<String> names) {
    boolean all = names.size() == infrastructure.names().size();
    infrastructure.log(
        all
            ? "all remaining faults end"
            : "%s are healed; other nodes keep their faults".formatted(String.join(", ", names)));
    holds.release(names);
    links.clearAmong(names);
    clocks.removeDrift(names);
    // Stalled disk operations resume immediately and must not hit an old crash point.
    names.forEach(name -> infrastructure.machine(name).crashTrigger().clear());
    for (String name : names) {
      SimMachine machine = infrastructure.machine(name);
      machine.disk().slow(1);
      machine.disk().faults().clear();
      infrastructure.node(name).slow(1);
      infrastructure.node(name).repair();
      infrastructure.network().filters().repair(name);
      if (machine.processes().stream().anyMatch(SimProcess::paused)) {
        resume(List.of(name));
      }
      if (!infrastructure.stoppedPrograms(name).isEmpty()) {
        // A grace period can be longer than the time allowed for recovery.
        power.interruptStop(name);
        restart(List.of(name));
      }
    }
    names.forEach(name -> infrastructure.node(name).restartFailed());
    infrastructure.changed();
  }
}
