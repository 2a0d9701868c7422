package dev.swarmsim.simulator.scenario;

/**
 * Disk latency.
 *
 * @param sync the time until written bytes are durable
 */
public record DiskModel(Distribution sync) {

  /** Returns 1 ms plus a mean of 1 ms: an SSD under some load. */
  public static DiskModel standard() {
    return new DiskModel(new Distribution.Exponential(1_000_000, 1_000_000));
  }
}
