/**
 * Restores a lost quorum in a rehearsal, for {@code swarmsim recover}. {@link QuorumRecovery}
 * compares the {@code RecoveryRoutes}; a {@code RecoveryAttempt} runs the steps of one and measures
 * what they cost.
 */
package dev.swarmsim.simulator.advice.swarm.recovery;
