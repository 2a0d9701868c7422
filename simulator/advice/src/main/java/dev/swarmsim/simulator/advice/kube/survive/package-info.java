/**
 * The rules of {@code survive} for Kubernetes. Start at {@code KubeLosses}; {@code Rescheduling}
 * places the pods of lost nodes without a run, as far as {@code QuotaRoom} admits them.
 */
package dev.swarmsim.simulator.advice.kube.survive;
