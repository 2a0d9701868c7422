/**
 * The command {@code check}: finds what will hurt a cluster, shows it in a run, and tries a fix.
 *
 * <p>Start at {@link dev.swarmsim.simulator.audit.Auditor}. The rules of an {@code AuditedCopy}
 * read its objects and name suspects. A trial confirms or clears each {@code Weakness}, and a
 * {@code Remedy} counts as a fix only if the same trial then does no harm. The rules and remedies
 * of each orchestrator are in its own package; this one knows none of them.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.simulator.audit;
