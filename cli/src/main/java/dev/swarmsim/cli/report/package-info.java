/**
 * Formats logs and verdicts as text, as JSON, or for build servers. Start at {@link
 * dev.swarmsim.cli.report.LogPrinter} for the log of a run, {@link
 * dev.swarmsim.cli.report.TextReport} for its verdict, and {@link
 * dev.swarmsim.cli.report.CampaignReport} for campaigns. The HTML report is rendered by the
 * simulator's runner module.
 */
package dev.swarmsim.cli.report;
