/**
 * The rules of {@code check} for Kubernetes, and their kubectl commands.
 *
 * <p>Start at {@link dev.swarmsim.simulator.kube.audit.KubeAuditRule}, the table of rules. Each
 * rule is a class that reads an {@code AuditedKube}, and names an {@code Event} and remedies.
 * {@code KubePlayer} plays the events, and {@code ManifestCheck} applies manifests first.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.simulator.kube.audit;
