/**
 * The invariants of Kubernetes. {@link dev.swarmsim.simulator.kube.check.KubeRule} is their table.
 *
 * <p>A check listens to the control plane or the machines, and compares what happens with the
 * committed state. The first line of a failure has no generated name, since it becomes the
 * signature by which failures are told apart.
 */
package dev.swarmsim.simulator.kube.check;
