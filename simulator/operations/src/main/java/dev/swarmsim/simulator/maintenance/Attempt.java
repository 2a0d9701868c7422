package dev.swarmsim.simulator.maintenance;

import dev.swarmsim.simulator.rehearsal.Finding;
import dev.swarmsim.simulator.rehearsal.SwarmState;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.Comparator;
import java.util.List;

/**
 * One run of a procedure.
 *
 * @param findings those of the assessment, in a form that can be compared with other runs
 */
record Attempt(Assessment assessment, List<Finding> findings, SwarmState after, ScenarioSpec run) {
  /** Orders runs from the least harmful to the most. */
  static final Comparator<Attempt> BY_HARM =
      Comparator.comparing((Attempt attempt) -> attempt.assessment().tone())
          .thenComparingInt(attempt -> attempt.findings().size())
          .thenComparingInt(attempt -> attempt.assessment().stopped());
}
