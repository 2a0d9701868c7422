/**
 * The {@code fuzz} command. {@code FuzzRunner} runs a campaign, {@code ShardPublisher} and {@code
 * FuzzMerge} spread it over machines, and {@code FuzzOutcome} prints the result.
 */
package dev.swarmsim.cli.testing.fuzz;
