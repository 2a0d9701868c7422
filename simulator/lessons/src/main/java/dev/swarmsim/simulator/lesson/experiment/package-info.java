/**
 * Measurements over many trials that lessons show as a table and a chart. Start at {@link
 * dev.swarmsim.simulator.lesson.experiment.Experiment}. All times are virtual. Internal: not a
 * supported API.
 */
package dev.swarmsim.simulator.lesson.experiment;
