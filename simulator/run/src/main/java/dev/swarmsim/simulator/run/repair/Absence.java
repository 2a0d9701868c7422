package dev.swarmsim.simulator.run.repair;

import java.util.Optional;

/**
 * One reason why a machine does not take part in its cluster, with the step that fixes it.
 *
 * @param state words that can follow the machine's name, such as {@code is locked}; empty if the
 *     step only completes an earlier one
 * @param remedy empty if no command is known
 */
public record Absence(String state, Optional<RepairStep> remedy) {
  public Absence(String state, RepairStep remedy) {
    this(state, Optional.of(remedy));
  }

  public Absence(String state) {
    this(state, Optional.empty());
  }
}
