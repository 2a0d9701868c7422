/**
 * Why a fact has its value, as a value that can be compared. Start at {@code FactReason}. {@code
 * Writability} decides for all orchestrators whether a write can commit.
 */
package dev.swarmsim.simulator.run.reason;
