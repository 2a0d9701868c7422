/**
 * A control plane as kubeadm installs it: files on each machine, from which the kubelet runs the
 * four programs as static pods.
 *
 * <p>Start with {@link PlaneContainers}, which starts and stops them for the kubelet.
 *
 * <ul>
 *   <li>Files: {@link KubeadmFiles} writes them, with {@link PlaneManifests} and {@link
 *       Credentials}. {@link KubeletConfig} and {@link ManifestDirectory} read those of the
 *       kubelet.
 *   <li>A start: {@link PlaneLaunch} checks a container's flags and files against {@link
 *       PlaneProgram}, and {@link ApiServerStart} takes an API server through its phases.
 *   <li>What an operator sees: {@link PlaneHealth} responds to probes, and {@link PlaneContainer}
 *       and {@link ProgramLog} hold the logs.
 * </ul>
 *
 * <p>The programs themselves are the same as without static pods.
 */
package dev.swarmsim.simulator.kube.kubeadm;
