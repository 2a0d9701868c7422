package dev.swarmsim.simulator.base.time;

import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;

/** Estimates the mean of a random duration, without drawing from a stream of the run. */
public final class MeanDuration {
  /** Gives the mean of an exponential distribution to about a tenth. */
  private static final int SAMPLES = 128;

  private MeanDuration() {}

  /** Returns the mean in nanoseconds; always the same for the same distribution. */
  public static long of(ToLongFunction<RandomGenerator> draw) {
    RandomGenerator random = new RandomStreams(0).stream("mean");
    double sum = 0;
    for (int i = 0; i < SAMPLES; i++) {
      sum += (double) draw.applyAsLong(random);
    }
    return (long) (sum / SAMPLES);
  }
}
