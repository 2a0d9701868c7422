/**
 * The commands {@code plan} and {@code diff} for Kubernetes. {@code KubePlanner} runs a kubectl
 * command once, and {@code ClusterDrift} compares two cluster files. {@code ObjectDiff} keeps
 * private values out of both. {@code WrittenObjects} lists what kubectl has written, {@code
 * CustomChanges} what only the cluster file knows, and {@code DroppedKeys} the secrets that pods
 * may miss.
 */
package dev.swarmsim.simulator.advice.kube.plan;
