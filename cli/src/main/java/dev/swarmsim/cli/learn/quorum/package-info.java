/**
 * The tables of {@code swarmsim quorum}, which compare the majority rule with the often-quoted
 * formulas and with simulation results. Start at {@link
 * dev.swarmsim.cli.learn.quorum.QuorumReport}. The experiment itself runs in the simulator.
 */
package dev.swarmsim.cli.learn.quorum;
