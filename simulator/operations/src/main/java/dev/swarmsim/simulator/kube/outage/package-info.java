/**
 * Reads the events of Kubernetes as an outage. Start at {@link
 * dev.swarmsim.simulator.kube.outage.KubeEventImport}.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.simulator.kube.outage;
