/**
 * Draws Kubernetes' objects and processes, and names the entries of etcd's log. Start at {@code
 * KubeDrawing}.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.simulator.kube.diagram;
