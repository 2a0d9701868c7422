/**
 * The commands {@code plan} and {@code diff} for Kubernetes. {@code KubePlanner} runs a kubectl
 * command once, and {@code ClusterDrift} compares two cluster files. {@code ObjectDiff} keeps
 * private values out of both.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.simulator.kube.plan;
