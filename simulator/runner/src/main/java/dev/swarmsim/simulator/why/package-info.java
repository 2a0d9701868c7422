/** Deprecated names of the types in {@link dev.swarmsim.simulator.explain}. */
package dev.swarmsim.simulator.why;
