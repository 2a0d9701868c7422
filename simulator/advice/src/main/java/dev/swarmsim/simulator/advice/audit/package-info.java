/**
 * The command {@code check}. Start at {@code Auditor}. A {@code Survey} plays the {@code
 * EverydayEvents} of an {@code AuditedCopy}, and the judge finds their harms. The orchestrator's
 * rules name causes, each a {@code Weakness} that names an {@code Event} and explains its {@code
 * Aftermath}. {@code EventRuns} plays each event once for both. A harm outside the {@code
 * RuleScope} of all of them gets a finding of a {@code HarmRule}. A {@code Remedy} counts as a fix
 * only if it does no harm itself, and its event then does none.
 */
package dev.swarmsim.simulator.advice.audit;
