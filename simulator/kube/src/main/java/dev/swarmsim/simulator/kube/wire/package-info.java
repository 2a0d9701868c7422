/**
 * How the processes of Kubernetes reach each other.
 *
 * <p>A process has one {@link MessagePort}, which sends {@link KubeMessage}s over the simulated
 * network. {@link RemoteApiClient} is a component's connection to the API servers, and {@link
 * ProcessTimers} its clock.
 */
package dev.swarmsim.simulator.kube.wire;
