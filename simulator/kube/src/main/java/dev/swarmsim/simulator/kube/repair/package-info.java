/**
 * Kubernetes' part of {@code explain quorum}. {@code EtcdGuide} says why a control plane is absent,
 * and how a copy of etcd's data becomes a cluster again. {@code ManifestFaults} finds what is wrong
 * with its files, and {@code EtcdRebuild} changes the members of an etcd that works. The lines that
 * {@code recover} shares with them are in {@code EtcdCommands}.
 */
package dev.swarmsim.simulator.kube.repair;
