package dev.swarmsim.simulator.swarm.world;

/**
 * A cause outside the managers' objects, for {@code explain}.
 *
 * @param effect what users see
 * @param cause why
 * @param cure what to do
 */
public record Trouble(String effect, String cause, String cure) {}
