package dev.swarmsim.simulator.machine.fault;

import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.machine.SimMachine;
import dev.swarmsim.simulator.machine.SimProcess;
import java.util.List;
import java.util.Optional;

/**
 * Kills, pauses and resumes processes. Each method takes machines and the name of a program;
 * without a name it acts on all their processes.
 */
public final class ProcessInjector {
  private final Infrastructure infrastructure;

  ProcessInjector(Infrastructure infrastructure) {
    this.infrastructure = infrastructure;
  }

  /** Kills processes; containers keep running, and new connections are rejected. */
  public Injection kill(List<String> names, Optional<String> program) {
    var injection = new Injection(infrastructure);
    for (String name : names) {
      List<SimProcess> processes = processes(name, program);
      if (processes.isEmpty()) {
        injection.miss(name, "no %s runs on %s".formatted(programs(name, program), name));
      }
      for (SimProcess process : processes) {
        infrastructure.kill(name, process);
        injection.log("the %s on %s is killed".formatted(process.name(), name));
        injection.add(new FaultEffect.Killed(name, process.name()));
        if (program.isPresent() && !infrastructure.node(name).services().contains(process.name())) {
          injection.log(
              "it is a static pod, so its kubelet starts it again; to keep it down, move its"
                  + " manifest away");
        }
      }
    }
    infrastructure.changed();
    return injection;
  }

  /** Suspends processes; their connections stay open. */
  public Injection pause(List<String> names, Optional<String> program) {
    var injection = new Injection(infrastructure);
    for (String name : names) {
      List<SimProcess> processes = processes(name, program);
      List<SimProcess> running = processes.stream().filter(process -> !process.paused()).toList();
      if (processes.isEmpty()) {
        injection.miss(
            name,
            "%s cannot be paused: its %s does not run".formatted(name, programs(name, program)));
      } else if (running.isEmpty()) {
        injection.miss(name, subject(name, program) + " is paused already");
      } else {
        running.forEach(process -> process.gate().pause());
        injection.log(subject(name, program) + " is paused");
        injection.count(
            () -> running.stream().mapToLong(SimProcess::heldUp).sum(),
            operations -> new FaultEffect.Paused(name, operations));
      }
    }
    infrastructure.changed();
    return injection;
  }

  /** Resumes paused processes. */
  public Injection resume(List<String> names, Optional<String> program) {
    var injection = new Injection(infrastructure);
    for (String name : names) {
      List<SimProcess> paused =
          processes(name, program).stream().filter(SimProcess::paused).toList();
      if (paused.isEmpty()) {
        injection.miss(name, subject(name, program) + " is not paused");
      } else {
        injection.log(subject(name, program) + " resumes");
        paused.forEach(process -> process.gate().resume());
      }
    }
    infrastructure.changed();
    return injection;
  }

  private List<SimProcess> processes(String name, Optional<String> program) {
    SimMachine machine = infrastructure.machine(name);
    return program.map(one -> machine.process(one).stream().toList()).orElseGet(machine::processes);
  }

  private String programs(String name, Optional<String> program) {
    return program.orElseGet(() -> String.join(" or ", infrastructure.node(name).programs()));
  }

  private static String subject(String name, Optional<String> program) {
    return program.map(one -> "the " + one + " on " + name).orElse(name);
  }
}
