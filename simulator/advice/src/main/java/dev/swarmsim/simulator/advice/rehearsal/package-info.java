/**
 * Tries changes on a simulated copy of any cluster. Start at {@code SteppedRun}, a run that is
 * extended step by step. {@code NodeInventory} has its nodes, and a {@code ServiceImpact} the
 * effect of the steps on one workload. {@code Runs} asks one question in several runs, and merges
 * their {@code Finding}s.
 */
package dev.swarmsim.simulator.advice.rehearsal;
