/**
 * The values from which the advice of {@code explain quorum} is made.
 *
 * <p>An {@link dev.swarmsim.simulator.run.repair.Inventory} has the Raft groups, each copy of the
 * cluster's data, and the writes that a copy lacks. An orchestrator says why a machine does not
 * take part, and each such {@link dev.swarmsim.simulator.run.repair.Absence} carries its commands.
 * {@code RepairPlanner}, in the package {@code explainer}, chooses among them.
 */
package dev.swarmsim.simulator.run.repair;
