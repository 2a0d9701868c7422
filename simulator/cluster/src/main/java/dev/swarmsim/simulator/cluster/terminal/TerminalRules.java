package dev.swarmsim.simulator.cluster.terminal;

import dev.swarmsim.simulator.scenario.Fault;
import java.util.Optional;

/**
 * Limits what a terminal does that a real machine could not. Each method returns why it may not.
 */
public interface TerminalRules {
  TerminalRules NONE = new TerminalRules() {};

  /**
   * Decides on a fault.
   *
   * @param named whether the user has typed the fault, and no real command such as {@code reboot}
   */
  default Optional<String> refusal(Fault fault, boolean named) {
    return Optional.empty();
  }

  default Optional<String> refusalToExplain() {
    return Optional.empty();
  }
}
