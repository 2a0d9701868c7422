/**
 * Draws Kubernetes' objects and processes, and names the entries of etcd's log. Start at {@code
 * KubeDrawing}.
 */
package dev.swarmsim.simulator.kube.diagram;
