package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.container.files.UnixPaths;
import dev.swarmsim.simulator.machine.CommandConsole;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Where a tool runs: as a step, in a machine's shell, or in a container.
 *
 * @param hostPath returns where a path of the command is on the machine
 * @param isTyped whether the command must give certificates and tokens. In a scenario's step they
 *     are assumed
 * @param gaps receives each feature that a command needs and that is not simulated
 */
record ToolSite(
    UnaryOperator<String> hostPath,
    Optional<CommandConsole> console,
    boolean isTyped,
    Consumer<Gap> gaps) {
  static ToolSite ofStep(Consumer<Gap> gaps) {
    return new ToolSite(path -> UnixPaths.resolve("/root", path), Optional.empty(), false, gaps);
  }

  static ToolSite of(CommandConsole console) {
    return new ToolSite(console::resolve, Optional.of(console), true, console::lacks);
  }
}
