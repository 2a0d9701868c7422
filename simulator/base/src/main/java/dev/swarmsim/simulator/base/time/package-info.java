/**
 * Virtual time and deterministic randomness. Start at {@link
 * dev.swarmsim.simulator.base.time.EventQueue} and {@link
 * dev.swarmsim.simulator.base.time.RandomStreams}. Nothing here reads a real clock or starts a
 * thread.
 */
package dev.swarmsim.simulator.base.time;
