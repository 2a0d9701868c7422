/**
 * Runs the steps of a scenario on a cluster. Start at {@code StepRunner}: it resolves targets, and
 * passes a step to the faults, to {@code CommandSteps} or to {@code QuerySteps}. {@code
 * ExpectationWatch} schedules the claims, {@code HistoryWatch} checks the clients, and the {@code
 * Ledger} collects the results.
 */
package dev.swarmsim.simulator.run.steps;
