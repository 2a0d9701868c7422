/**
 * Deprecated names of the types in {@link dev.swarmsim.simulator.explain}. Internal: not a
 * supported API.
 */
package dev.swarmsim.simulator.why;
