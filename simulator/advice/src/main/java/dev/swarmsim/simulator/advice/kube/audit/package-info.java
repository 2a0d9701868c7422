/**
 * The rules of {@code check} for Kubernetes, and their kubectl commands.
 *
 * <p>Start at {@link dev.swarmsim.simulator.advice.kube.audit.KubeAuditRule}, the table of rules.
 * Each rule is a class that reads an {@code AuditedKube}, and names an {@code Event} and remedies.
 * {@code KubePlayer} plays the events, and {@code ManifestCheck} applies manifests first.
 */
package dev.swarmsim.simulator.advice.kube.audit;
