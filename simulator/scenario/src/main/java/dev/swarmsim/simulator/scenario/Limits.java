package dev.swarmsim.simulator.scenario;

/**
 * Limits of a run. Exceeding one is a failure, because a working swarm has no endless event storms.
 *
 * @param events the maximum number of events
 */
public record Limits(long events) {
  /** Fifty million events; unlike other limits, this one applies to each virtual day. */
  public static final Limits STANDARD = new Limits(50_000_000);
}
