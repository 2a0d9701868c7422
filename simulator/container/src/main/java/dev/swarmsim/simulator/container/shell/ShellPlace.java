package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.container.tool.Toolset;
import java.util.Map;

/**
 * The container or machine in which a line of the terminal runs.
 *
 * @param isBash whether its shell is bash, and not the smaller sh
 */
public record ShellPlace(ProcessContext context, ProgramRule rule, boolean isBash) {
  /** Returns a machine. Its programs and files decide themselves what is not simulated. */
  static ShellPlace of(ShellMachine machine) {
    var system =
        new SystemView() {
          @Override
          public Map<String, MachineProgram> programs() {
            return Map.of();
          }

          @Override
          public Toolset toolset() {
            return Toolset.GNU;
          }
        };
    return new ShellPlace(
        new ProcessContext(machine.name(), Map.of(), Map.of(), system),
        new ProgramRule(ProgramRule.Role.USER, _ -> false, _ -> true, true, false),
        true);
  }
}
