/**
 * The report of the command {@code diff}, which compares two imports of one cluster.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.simulator.drift;
