/**
 * The report of {@code swarmsim recover}, for any orchestrator. A {@link RecoveryWay} words the
 * {@link RecoveryResult}s of several runs. Internal: not a supported API.
 */
package dev.swarmsim.simulator.recovery;
