/**
 * The kubelet: runs the pods of one node.
 *
 * <p>Start with {@link Kubelet}.
 *
 * <ul>
 *   <li>The node: {@link NodeReporter} registers it and writes its status, and {@link NodeLease}
 *       renews its lease. {@link NodeAdmission} rejects pods, and {@link MemoryEviction} evicts
 *       them. {@link NodeDisks} reports their disks, and lets them wait for these.
 *   <li>A pod: {@link PodWorker} runs it. {@link PodInputs} fetches what it refers to, and {@link
 *       PodEnvironment} and {@link PodVolumes} turn that into variables and files. {@link
 *       PodStatuses} computes its status, and {@link PodReporter} writes it.
 *   <li>A container: {@link ContainerWorker} decides, and {@link ImagePuller}, {@link
 *       ContainerStart}, {@link Prober} and {@link ContainerStop} take the steps.
 *   <li>Static pods: {@link StaticManifest} reads one, and {@link StaticPod} runs it and keeps its
 *       mirror pod. {@link StaticPods} has them all.
 * </ul>
 *
 * <p>Containers are reached only through {@link PodRuntime}. There are no evictions for lack of
 * disk.
 */
package dev.swarmsim.kubernetes.kubelet;
