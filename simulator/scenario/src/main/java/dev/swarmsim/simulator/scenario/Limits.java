package dev.swarmsim.simulator.scenario;

/**
 * Limits of a run. Exceeding one is a failure, because a working swarm has no endless event storms.
 *
 * @param events the maximum number of events
 */
public record Limits(long events) {
  /** Fifty million events, many hours of a large swarm. */
  public static final Limits STANDARD = new Limits(50_000_000);
}
