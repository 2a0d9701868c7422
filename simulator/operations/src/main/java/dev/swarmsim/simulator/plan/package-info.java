/**
 * The dry run of a docker command: what it would change, and what the swarm would do then.
 *
 * <p>{@code Planner} runs a {@code PlannedCommand} in a rehearsal and compares the objects before
 * and after it, so no rule of Docker is repeated here. The result is a {@code DeploymentPlan} of
 * {@code ObjectChange}s, each with its settings from {@code SpecDiff} and, for a service, its
 * {@code Rollout}. {@code FailingTasks} makes new tasks fail; a {@code Forecast} holds several
 * runs. {@code PlanAdvice} and {@code ChangeText} word the result, with {@code Assumptions} and the
 * warnings of {@code KeptVolumes} and {@code KeptNetworks}. Internal: not a supported API.
 */
package dev.swarmsim.simulator.plan;
