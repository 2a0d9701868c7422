/**
 * The command {@code explain} for any cluster, with the steps that bring back a lost quorum. Start
 * at {@code Explainer}. {@code RepairPlanner} chooses the steps from what the plug-in reports
 * through the packages {@code explain} and {@code repair}.
 */
package dev.swarmsim.simulator.run.explainer;
