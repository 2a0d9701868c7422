package dev.swarmsim.scheduler.leader;

import java.util.random.RandomGenerator;

/** Creates a control loop for each leader term. */
@FunctionalInterface
public interface LoopFactory {
  /**
   * Creates the loop.
   *
   * @param random a random stream that only this loop uses
   */
  ControlLoop make(Transactor transactor, RandomGenerator random);
}
