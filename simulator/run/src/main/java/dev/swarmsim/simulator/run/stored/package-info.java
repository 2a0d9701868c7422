/**
 * Reads the texts that stored files quote from earlier versions. {@code FirstWording} knows the
 * reworded messages, and {@code DaysAsHours} the earlier form of long times.
 */
package dev.swarmsim.simulator.run.stored;
