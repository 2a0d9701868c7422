/**
 * The processes of every node, and the network between pods.
 *
 * <p>{@link KubeletProcess} runs the kubelet. Its {@link DockerRuntime} makes pods into containers
 * of the node's {@link PlainEngine}, as cri-dockerd does, with {@link ContainerLaunches} and {@link
 * ContainerProbes}. {@link KubeletStreams} serves logs and execs. {@link PodHost} is what survives
 * these processes.
 *
 * <p>With static pods, {@link KubeadmRuntime} passes the programs of the control plane to {@code
 * kube.kubeadm}, and {@link PlaneStreams} serves their logs.
 *
 * <p>{@link PodNetwork} decides where a connection ends, and {@link PodTraffic} is its view from
 * one pod. A pod has no pause container: its address belongs to the node.
 */
package dev.swarmsim.simulator.kube.node;
