package dev.swarmsim.simulator.run.terminal;

import dev.swarmsim.simulator.scenario.Fault;
import java.util.Optional;

/**
 * Restricts the terminal's commands that no real machine has: faults and {@code explain}. Each
 * method returns the reason for a rejection, or empty to allow the command.
 */
public interface TerminalRules {
  TerminalRules NONE = new TerminalRules() {};

  /**
   * Decides on a fault.
   *
   * @param named true if the user has typed the fault itself, false for a real command such as
   *     {@code reboot}
   */
  default Optional<String> refusal(Fault fault, boolean named) {
    return Optional.empty();
  }

  default Optional<String> refusalToExplain() {
    return Optional.empty();
  }
}
