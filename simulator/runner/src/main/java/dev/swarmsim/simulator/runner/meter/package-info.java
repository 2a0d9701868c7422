/**
 * Measures outages from the facts that conditions use. Start at {@link
 * dev.swarmsim.simulator.runner.meter.OutageMeter}. Comparisons, the tables of a replay, saved
 * sessions, pages and metrics take their figures from here, and measure nothing themselves.
 *
 * <p>{@code PeriodLog} turns any readings into {@code Period}s. {@code ShortPeriods} applies it to
 * the meter's replica counts, and {@code ReplicaGauge} to the single replicas of a rehearsal.
 */
package dev.swarmsim.simulator.runner.meter;
