package dev.swarmsim.simulator.scenario;

import java.util.random.RandomGenerator;

/**
 * The range of clock drift. Each machine draws its drift once.
 *
 * @param minDriftPpm the minimum, in parts per million; negative for slow
 * @param maxDriftPpm the maximum, in parts per million
 */
public record ClockModel(long minDriftPpm, long maxDriftPpm) {
  /** The maximum drift in a file, 10%; no test needs more. */
  public static final long MAX_PPM = 100_000;

  /** No drift. */
  public static final ClockModel EXACT = new ClockModel(0, 0);

  /** Draws one machine's drift, in parts per million. */
  public long drift(RandomGenerator random) {
    return minDriftPpm == maxDriftPpm ? minDriftPpm : random.nextLong(minDriftPpm, maxDriftPpm + 1);
  }
}
