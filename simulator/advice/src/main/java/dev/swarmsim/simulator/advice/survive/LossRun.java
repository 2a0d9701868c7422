package dev.swarmsim.simulator.advice.survive;

import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;

/**
 * A full run of one failure.
 *
 * @param outcome what the run ended with
 * @param expected what the model computes for the times of detection in this run
 * @param bystanders live nodes that were marked down for a while, because they lost their manager
 * @param pictures the course of the run
 * @param scenario the scenario that repeats it
 */
public record LossRun(
    LossOutcome outcome,
    LossOutcome expected,
    List<String> bystanders,
    List<Block> pictures,
    ScenarioSpec scenario) {

  /** Returns whether model and run have the same quorum and the same running tasks per service. */
  public boolean agrees() {
    return outcome.harm().equals(expected.harm());
  }

  LossRun under(UserAssumptions assumptions, Loss<?> loss) {
    return new LossRun(
        outcome.under(assumptions, loss),
        expected.under(assumptions, loss),
        bystanders,
        pictures,
        scenario);
  }
}
