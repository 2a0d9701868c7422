package dev.swarmsim.simulator.machine.net;

import java.util.random.RandomGenerator;

/** Distribution of a link's one-way delay. */
@FunctionalInterface
public interface LinkDelay {
  /** Draws a delay in virtual nanoseconds, 0 or more. */
  long draw(RandomGenerator random);
}
