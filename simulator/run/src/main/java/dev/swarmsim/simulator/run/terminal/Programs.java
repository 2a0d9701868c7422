package dev.swarmsim.simulator.run.terminal;

import dev.swarmsim.simulator.container.shell.MachineProgram;
import dev.swarmsim.simulator.container.utility.Utilities;
import dev.swarmsim.simulator.run.client.EngineClient;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** The table of a machine's programs. */
final class Programs {
  private static final Map<String, MachineProgram> OWN =
      Map.ofEntries(
          Map.entry("docker-compose", SystemPrograms::compose),
          Map.entry("nano", SystemPrograms::edit),
          Map.entry("poweroff", MachineProgram.instant(FaultPrograms::power)),
          Map.entry("reboot", MachineProgram.instant(FaultPrograms::power)),
          Map.entry("scp", RemotePrograms::scp),
          Map.entry("service", Systemctl::service),
          Map.entry("ss", MachineProgram.instant(SystemPrograms::sockets)),
          Map.entry("ssh", RemotePrograms::ssh),
          Map.entry("su", SystemPrograms::su),
          Map.entry("sudo", SystemPrograms::sudo),
          Map.entry("systemctl", Systemctl::run),
          Map.entry("vi", SystemPrograms::edit),
          Map.entry("vim", SystemPrograms::edit));

  /** The programs of the simulator itself. */
  private static final Map<String, MachineProgram> OF_SWARMSIM =
      Map.of(
          "explain", MachineProgram.instant(FaultPrograms::explain),
          "fault", FaultPrograms::fault,
          "swarmsim", FaultPrograms::swarmsim,
          "./swarmsim", FaultPrograms::swarmsim);

  private Programs() {}

  static Optional<MachineProgram> find(OrchestratorProfile orchestrator, List<String> words) {
    String name = words.getFirst();
    if (FaultPrograms.isPowerCommand(words)) {
      return Optional.of(MachineProgram.instant(FaultPrograms::power));
    } else if (FaultPrograms.isFault(words)) {
      return Optional.of(FaultPrograms::fault);
    } else if (clients(orchestrator).contains(name)) {
      return Optional.of(ClientProgram::start);
    } else if (name.equals("service") && !Systemctl.isServiceCommand(words)) {
      return Optional.empty();
    }
    return Optional.ofNullable(OF_SWARMSIM.get(name))
        .or(() -> Optional.ofNullable(OWN.get(name)))
        .or(() -> Optional.ofNullable(Utilities.ALL.get(name)).map(Programs::committing));
  }

  /**
   * Returns whether a command needs no running machine, or itself reports that the machine is off.
   */
  static boolean worksFromOutside(OrchestratorProfile orchestrator, List<String> words) {
    return actsOnCluster(orchestrator, words)
        || words.getFirst().matches("clear|exit|help|sleep|ssh");
  }

  /** Returns whether a command alone in its line can be saved as a step of a client or a fault. */
  static boolean hasStep(OrchestratorProfile orchestrator, List<String> words) {
    return actsOnCluster(orchestrator, words) || words.getFirst().matches("poweroff|reboot|sudo");
  }

  private static boolean actsOnCluster(OrchestratorProfile orchestrator, List<String> words) {
    return FaultPrograms.isFault(words)
        || OF_SWARMSIM.containsKey(words.getFirst())
        || clients(orchestrator).contains(words.getFirst());
  }

  static Set<String> names(OrchestratorProfile orchestrator) {
    var names = new TreeSet<>(clients(orchestrator));
    List.of(OWN, Utilities.ALL).forEach(table -> names.addAll(table.keySet()));
    names.addAll(List.of("explain", "fault"));
    names.addAll(FaultPrograms.names(orchestrator));
    return names;
  }

  private static List<String> clients(OrchestratorProfile orchestrator) {
    var clients = new ArrayList<>(List.of(orchestrator.client()));
    if (orchestrator.has(Capability.CONTAINERS)) {
      clients.add(EngineClient.NAME);
    }
    if (orchestrator.has(Capability.ETCD_TOOLS)) {
      ScenarioCatalogue.actionNames().stream()
          .filter(ScenarioCatalogue::isTool)
          .forEach(clients::add);
    }
    return clients;
  }

  /**
   * Wraps the utilities that can change the orchestrator's state directory, such as {@code cp}, so
   * that their changes are committed. They finish without virtual time passing.
   */
  private static MachineProgram committing(MachineProgram utility) {
    return call ->
        call.name().matches("cp|mkdir|mv|rm|tar")
            ? withState(List.of(TerminalMachine.of(call)), () -> utility.start(call))
            : utility.start(call);
  }

  /** Runs work that may copy, remove or restore the {@link StateFiles} of some machines. */
  static <T> T withState(List<TerminalMachine> machines, Supplier<T> work) {
    List<StateFiles> states =
        machines.stream().distinct().flatMap(machine -> machine.files().state().stream()).toList();
    machines.forEach(machine -> machine.files().state().ifPresent(state -> state.begin(machine)));
    try {
      T result = work.get();
      states.forEach(StateFiles::commit);
      return result;
    } finally {
      states.forEach(StateFiles::abandon);
    }
  }
}
