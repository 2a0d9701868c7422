/**
 * Restores the lost quorum of etcd in a rehearsal, for {@code swarmsim recover}. {@link
 * EtcdRecovery} compares the {@link EtcdRoutes}, and an {@link EtcdAttempt} runs the steps of one
 * and measures what they cost.
 */
package dev.swarmsim.simulator.advice.kube.recovery;
