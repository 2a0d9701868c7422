/**
 * The command {@code plan}. An orchestrator runs a {@code PlanRequest}, and returns a {@code Plan}
 * of {@code ObjectChange}s, each with the {@code Rollout} of its workload. Start at {@code
 * Forecast}, which holds several runs. {@code PlanAdvice} reports it, with the orchestrator's
 * {@code PlanWording}.
 */
package dev.swarmsim.simulator.advice.plan;
