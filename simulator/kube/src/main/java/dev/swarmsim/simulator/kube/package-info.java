/**
 * Kubernetes as the software of simulated machines.
 *
 * <p>Start with {@link KubeSoftware}. {@link KubeNode} starts the programs of one machine: an
 * Engine and a kubelet from {@code kube.node}, and on a control-plane node those of {@code
 * kube.etcd} and {@code kube.plane}. They exchange the messages of {@code kube.wire}. {@link
 * KubeFacts} answers a scenario's conditions, and {@link PodFaults} applies its faults of
 * containers.
 *
 * <p>With static pods, {@link KubeadmNode} lets the kubelet start the control plane.
 *
 * <p>All decisions are in the module {@code kubernetes}, and HTTP is in {@code server.kube}.
 */
package dev.swarmsim.simulator.kube;
