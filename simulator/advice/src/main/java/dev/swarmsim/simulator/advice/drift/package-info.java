/** The report of the command {@code diff}, which compares two imports of one cluster. */
package dev.swarmsim.simulator.advice.drift;
