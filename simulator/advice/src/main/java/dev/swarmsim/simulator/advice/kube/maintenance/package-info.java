/**
 * The steps and rules of {@code safe} and {@code reboots} for Kubernetes. Start at {@code
 * KubeUpkeep}; {@code KubeProcedure} runs the steps and judges them.
 */
package dev.swarmsim.simulator.advice.kube.maintenance;
