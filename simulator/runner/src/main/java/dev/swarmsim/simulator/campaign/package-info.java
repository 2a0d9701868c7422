/**
 * Fuzzing campaigns: runs scenarios over many seeds and groups the failures.
 *
 * <p>Start at {@link dev.swarmsim.simulator.campaign.Campaign}. For each seed, {@link
 * dev.swarmsim.simulator.runner.generate.ScenarioGenerator} turns the {@code swarm:} section into
 * concrete steps, and the run gets its own world on one thread. {@link
 * dev.swarmsim.simulator.campaign.ResultLog} stores a {@link
 * dev.swarmsim.simulator.campaign.RunRecord} for each run, so a killed campaign can resume. {@link
 * dev.swarmsim.simulator.campaign.CampaignTotals} sums up the results.
 *
 * <p>Many machines share only files. Each process runs a {@link ShardPlan}, publishes a {@link
 * ShardStatus}, and stops on {@link SharedFailures}. {@link ShardCoverage} finds what a merge
 * lacks.
 *
 * <p>This package prints nothing, starts no threads and reads no clock. The caller supplies the
 * executor and the clock, so tests can control both.
 */
package dev.swarmsim.simulator.campaign;
