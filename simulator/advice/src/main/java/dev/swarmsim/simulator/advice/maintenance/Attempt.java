package dev.swarmsim.simulator.advice.maintenance;

import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.rehearsal.Finding;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/**
 * One run of a procedure.
 *
 * @param findings those of the assessment, in a form that can be compared with other runs
 * @param nodes draws what has moved between the nodes
 */
public record Attempt(
    Assessment assessment,
    List<Harm> harms,
    List<Finding> findings,
    Supplier<Block> nodes,
    ScenarioSpec run) {
  /** The comment of a step that never ends. */
  public static final String HANGS = "does not finish";

  /** Orders runs from the least harmful to the most. */
  static final Comparator<Attempt> BY_HARM =
      Comparator.comparing((Attempt attempt) -> attempt.assessment().tone())
          .thenComparing(attempt -> !attempt.assessment().doubts().isEmpty())
          .thenComparingInt(attempt -> attempt.findings().size())
          .thenComparingInt(attempt -> attempt.assessment().stopped());

  /** Returns whether its drain does not finish. */
  boolean hangs() {
    return assessment.commands().stream().anyMatch(command -> command.comment().equals(HANGS));
  }
}
