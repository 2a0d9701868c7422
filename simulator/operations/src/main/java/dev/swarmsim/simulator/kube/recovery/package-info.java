/**
 * Restores the lost quorum of etcd in a rehearsal, for {@code swarmsim recover}. {@link
 * EtcdRecovery} compares the {@link EtcdRoutes}, and an {@link EtcdAttempt} runs the steps of one
 * and measures what they cost. Internal: not a supported API.
 */
package dev.swarmsim.simulator.kube.recovery;
