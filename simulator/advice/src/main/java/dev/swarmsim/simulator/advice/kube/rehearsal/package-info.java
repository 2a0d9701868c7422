/**
 * Tries changes on a simulated copy of a Kubernetes cluster, and measures their effect on its
 * workloads.
 *
 * <p>Start at {@code KubeRehearsal}. {@code KubeQuiescence} decides when a step has had its full
 * effect, and {@code NodeDrain} runs a drain until it ends or is stuck. {@code KubeState} is the
 * cluster at one time; {@code WorkloadWatch} measures a {@code WorkloadImpact} for each {@code
 * KubeWorkload} between two. {@code PodShortfalls} explains missing pods, and {@code KubectlErrors}
 * a rejected command. {@code KubeUnknowns} and {@code AdmissionDoubts} name what a result depends
 * on and the copy lacks.
 */
package dev.swarmsim.simulator.advice.kube.rehearsal;
