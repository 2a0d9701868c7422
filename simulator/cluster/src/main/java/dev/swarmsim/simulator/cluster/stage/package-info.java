/**
 * The stage that drives a cluster of any orchestrator: its time, its commands and the violations of
 * its checks. Start at {@code SimStage}. It decides no verdict; the runner does.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.simulator.cluster.stage;
