/**
 * What the user states about their cluster, and which harm they accept. Start at {@code
 * UserAssumptions}. An {@code Assumption} is one line in one of the {@code AssumptionForm}s, and a
 * {@code HarmWaiver} is a waiver of {@code check} as the other commands read it. {@code Settlement}
 * finds the lines that decide an answer, and {@code AssumptionBlocks} adds the used and the
 * proposed lines to a report.
 */
package dev.swarmsim.simulator.advice.assumption;
