/**
 * Kubernetes as a plug-in. Start at {@code KubePlugin}, which creates a {@code KubeCluster} around
 * the processes of {@code KubeSoftware}.
 */
package dev.swarmsim.simulator.kube.plugin;
