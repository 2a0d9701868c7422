package dev.swarmsim.simulator.run.explainer;

import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.SimMachine;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.machine.net.SimNetwork;
import dev.swarmsim.simulator.run.repair.Absence;
import dev.swarmsim.simulator.run.repair.RepairStep;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Finds the causes of a machine's {@link Absence} that are the same for all orchestrators, each
 * with the command that fixes it.
 */
record MachineAbsences(Infrastructure machines, List<Integer> ports) {
  /** Returns the absences that the machine's power, processes and disk cause. */
  List<Absence> ofMachine(String name) {
    SimMachine machine = machines.machine(name);
    var found = new ArrayList<Absence>();
    if (!machine.powered()) {
      return List.of(new Absence("has no power", RepairStep.start(name)));
    }
    ofPause(name).ifPresent(found::add);
    for (String program : machines.stoppedPrograms(name)) {
      String unit = program.replace("Engine", "docker");
      found.add(
          new Absence(
              "has power, but %s does not run".formatted(unit),
              RepairStep.mild("start " + unit + " on %s", name, "systemctl start " + unit)));
    }
    if (machine.disk().faults().stalled() || machine.disk().faults().failsNextCall()) {
      found.add(new Absence("has a disk that stalls or fails"));
    }
    return List.copyOf(found);
  }

  Optional<Absence> ofPause(String name) {
    return machines.machine(name).processes().stream().anyMatch(SimProcess::paused)
        ? Optional.of(
            new Absence("is paused", RepairStep.mild("resume %s", name, "resume " + name)))
        : Optional.empty();
  }

  /** Returns whether a cut link or a closed port separates a machine from any of the others. */
  boolean isCutOff(String name, Collection<String> others) {
    return others.stream()
        .anyMatch(other -> !other.equals(name) && (isClosed(name, other) || isClosed(other, name)));
  }

  private boolean isClosed(String from, String to) {
    SimNetwork network = machines.network();
    return network.isCut(from, to)
        || network.rejectsConnection(from, to)
        || ports.stream().anyMatch(port -> network.filters().firewall(from, to, port).isPresent());
  }

  /** Returns the step that ends all faults of the network. */
  RepairStep heal() {
    String anywhere =
        machines.names().stream()
            .filter(name -> machines.machine(name).powered())
            .findFirst()
            .orElse(machines.names().getFirst());
    return RepairStep.mild("heal the network", anywhere, "heal all");
  }
}
