/**
 * Virtual time and deterministic randomness. Start at {@link
 * dev.swarmsim.simulator.time.EventQueue} and {@link dev.swarmsim.simulator.time.RandomStreams}.
 * Nothing here reads a real clock or starts a thread. Internal: not a supported API.
 */
package dev.swarmsim.simulator.time;
