package dev.swarmsim.simulator.advice.audit;

import dev.swarmsim.simulator.advice.harm.HarmCause;
import java.util.Optional;

/** Something else that a fix does, or needs. */
public sealed interface SideEffect {
  /**
   * Harm for which a fix is not offered.
   *
   * @param subject the name of what is harmed, as findings have it
   */
  record Damage(String subject, HarmCause cause) implements SideEffect {}

  /**
   * The restart of a workload.
   *
   * @param gap says for how long it was interrupted; may be empty
   */
  record Restart(String subject, String gap) implements SideEffect {}

  /**
   * A sentence for the operator.
   *
   * @param subject the workload whose fix it concerns; empty for all fixes
   */
  record Caution(Optional<String> subject, String text) implements SideEffect {}
}
