package dev.swarmsim.simulator.advice.audit;

import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Optional;

/**
 * A weakness with what the runs have shown.
 *
 * @param evidence what its trial showed, or why there is no run; empty if it needs none
 * @param run the scenario that repeats the trial
 * @param fix the first remedy that worked; without runs, the first remedy
 */
public record ExaminedWeakness(
    Weakness weakness, String evidence, Optional<ScenarioSpec> run, Optional<Fix> fix) {
  /**
   * A remedy and its effects.
   *
   * @param tried whether it was applied to the copy and worked there
   * @param effects sentences on what else it did
   */
  public record Fix(Remedy remedy, boolean tried, List<String> effects) {}
}
