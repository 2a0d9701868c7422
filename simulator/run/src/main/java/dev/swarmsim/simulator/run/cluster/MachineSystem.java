package dev.swarmsim.simulator.run.cluster;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.container.shell.MachineProgram;
import dev.swarmsim.simulator.container.tool.ContainerNetwork;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The system files, programs and ports that an orchestrator gives the shell of one machine. */
public interface MachineSystem {
  /** Returns whether a path in a system directory is simulated. */
  boolean simulates(String path);

  /**
   * Converts a file's stored content to the form in which a program reads it. A move keeps the
   * stored content.
   *
   * @throws dev.swarmsim.simulator.container.shell.FileAccessException if it cannot be read
   */
  String exported(String content);

  /** Returns a sentence for each change of these files whose effect is not simulated. */
  List<String> notesOn(Collection<String> changed);

  /** Returns a sentence on what the output of a client's command lacks on this machine. */
  Optional<String> noteOnCommand(String client, List<String> arguments);

  /** Returns a gap if a client has not found a name that would exist on a real machine. */
  default Optional<Gap> absent(String client, String name) {
    return Optional.empty();
  }

  /** Returns the programs that the orchestrator adds to the shell, by name. */
  Map<String, MachineProgram> programs();

  /** Returns whether a service has a process, but fails at each start. */
  boolean keepsFailing(String service);

  /** Connects to a port of a daemon; empty if that port is not simulated. */
  Optional<ContainerNetwork.Attempt> connect(String address, int port);
}
