/**
 * Contingency analysis: what each combination of failed nodes or zones does to a swarm.
 *
 * <p>{@code Losses} lists the combinations. A run of each would take too long, so {@code LossModel}
 * computes their {@code LossOutcome}s with the scheduler alone, and {@code LossRun} verifies some
 * by full runs. Start at {@code SurvivalTable}, which does both; {@code SurvivalAdvice} words the
 * result. Partitions and the load on the remaining tasks are not covered. Internal: not a supported
 * API.
 */
package dev.swarmsim.simulator.survive;
