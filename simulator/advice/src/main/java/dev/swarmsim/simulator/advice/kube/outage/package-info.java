/**
 * Reads the events of Kubernetes as an outage. Start at {@link
 * dev.swarmsim.simulator.advice.kube.outage.KubeEventImport}.
 */
package dev.swarmsim.simulator.advice.kube.outage;
