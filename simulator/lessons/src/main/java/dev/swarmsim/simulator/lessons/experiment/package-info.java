/**
 * Measurements over many trials that lessons show as a table and a chart. Start at {@link
 * dev.swarmsim.simulator.lessons.experiment.Experiment}. All times are virtual.
 */
package dev.swarmsim.simulator.lessons.experiment;
