/**
 * The command {@code survive}: what each combination of failed nodes or zones does. {@code Losses}
 * lists the combinations. A run of each would take too long, so a {@code LossStudy} computes their
 * {@code LossOutcome}s, and verifies some by full runs. Start at {@code SurvivalTable}; {@code
 * SurvivalAdvice} words it. Partitions and the load on the remaining replicas are not covered.
 */
package dev.swarmsim.simulator.advice.survive;
