package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.container.tool.Dialect;
import java.util.Map;

/** The container or machine in which a line of the terminal runs. */
public record ShellPlace(ProcessContext context, ProgramRule rule) {
  /** Returns a machine. Its programs and files decide themselves what is not simulated. */
  static ShellPlace of(ShellMachine machine) {
    var system =
        new SystemView() {
          @Override
          public Map<String, MachineProgram> programs() {
            return Map.of();
          }

          @Override
          public Dialect dialect() {
            return Dialect.GNU;
          }
        };
    return new ShellPlace(
        new ProcessContext(machine.name(), Map.of(), Map.of(), system),
        new ProgramRule(ProgramRule.Role.USER, name -> false, path -> true, true, false));
  }
}
