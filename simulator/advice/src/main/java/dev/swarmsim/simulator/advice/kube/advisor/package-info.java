/** Kubernetes' answers to the operators' questions. */
package dev.swarmsim.simulator.advice.kube.advisor;
