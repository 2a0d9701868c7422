/**
 * Measures outages from the facts that conditions use. Start at {@link
 * dev.swarmsim.simulator.cluster.meter.OutageMeter}. Comparisons, the tables of a replay, saved
 * sessions, pages and metrics take their figures from here, and measure nothing themselves.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.simulator.cluster.meter;
