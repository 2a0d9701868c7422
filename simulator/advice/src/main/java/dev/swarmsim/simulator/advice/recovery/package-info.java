/**
 * The report of {@code swarmsim recover}, for any orchestrator. A {@link RecoveryWay} words the
 * {@link RecoveryResult}s of several runs.
 */
package dev.swarmsim.simulator.advice.recovery;
