package dev.swarmsim.simulator.plan;

import dev.swarmsim.simulator.rehearsal.SwarmState;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Optional;

/**
 * What a docker command would do.
 *
 * @param changes the affected objects, by kind and name
 * @param unchanged the services that it submits without a change
 * @param orphans the services of the stack that its file no longer has, and that stay
 * @param warnings docker's warnings
 * @param error docker's error; the changes are then those made before it
 * @param before the swarm before the command
 * @param after the swarm once it has settled
 * @param run the scenario that repeats the run
 */
public record DeploymentPlan(
    List<ObjectChange> changes,
    List<String> unchanged,
    List<String> orphans,
    List<String> warnings,
    Optional<String> error,
    SwarmState before,
    SwarmState after,
    ScenarioSpec run) {
  /** Returns the rollouts of all affected services. */
  public List<Rollout> rollouts() {
    return changes.stream().flatMap(change -> change.rollout().stream()).toList();
  }

  /** Returns whether the command is rejected, costs the quorum or does not converge. */
  public boolean isBlocked() {
    return error.isPresent()
        || !after.hasQuorum()
        || rollouts().stream().anyMatch(rollout -> rollout.ending() != Rollout.Ending.CONVERGED);
  }
}
