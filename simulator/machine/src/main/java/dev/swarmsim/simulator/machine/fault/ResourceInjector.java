package dev.swarmsim.simulator.machine.fault;

import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.machine.NodeSoftware;
import dev.swarmsim.simulator.machine.SimMachine;
import dev.swarmsim.simulator.machine.disk.SimDisk;
import dev.swarmsim.simulator.scenario.NodePlan;
import java.util.List;
import java.util.Optional;

/** Slows machines down, and changes their memory and CPUs. */
public final class ResourceInjector {
  private final Infrastructure infrastructure;

  ResourceInjector(Infrastructure infrastructure) {
    this.infrastructure = infrastructure;
  }

  /** Slows down the machines' disks and containers; a factor of 1 ends that. */
  public Injection slow(List<String> names, double factor) {
    var injection = new Injection(infrastructure);
    for (String name : names) {
      SimDisk disk = infrastructure.machine(name).disk();
      NodeSoftware node = infrastructure.node(name);
      injection.count(
          () -> disk.faults().slowed() + node.slowed(),
          operations -> new FaultEffect.Slowed(name, operations));
      disk.slow(factor);
      node.slow(factor);
      injection.log(
          factor == 1
              ? name + " is back to normal speed"
              : "%s works %s times slower".formatted(name, factor));
    }
    return injection;
  }

  /** Sets the machines' memory and CPUs, and notifies their software. */
  public Injection resize(List<String> names, Optional<Long> memoryBytes, Optional<Long> nanoCpus) {
    var injection = new Injection(infrastructure);
    for (String name : names) {
      SimMachine machine = infrastructure.machine(name);
      NodePlan old = machine.plan();
      var now = old.with(nanoCpus.orElse(old.nanoCpus()), memoryBytes.orElse(old.memoryBytes()));
      if (!now.equals(old)) {
        machine.resize(now);
        infrastructure.node(name).resized();
        var effect = new FaultEffect.Resized(name, now.nanoCpus(), now.memoryBytes());
        injection.add(effect);
        injection.log(effect.describe());
      }
    }
    return injection;
  }

  /** Restores the machines' original memory. */
  public void restoreMemory(List<String> names) {
    names.forEach(
        name -> resize(List.of(name), Optional.of(first(name).memoryBytes()), Optional.empty()));
  }

  /** Restores the machines' original CPUs. */
  public void restoreCpus(List<String> names) {
    names.forEach(
        name -> resize(List.of(name), Optional.empty(), Optional.of(first(name).nanoCpus())));
  }

  private NodePlan first(String name) {
    return infrastructure.machine(name).firstPlan();
  }
}
