package dev.swarmsim.raft.transcript;

import java.util.random.RandomGenerator;

/**
 * A fixed random source: ticks fall on whole numbers, and member n times out after E + n - 1 of
 * them.
 */
final class FixedRandom implements RandomGenerator {
  private final int extraTicks;

  FixedRandom(long member) {
    this.extraTicks = (int) (member - 1);
  }

  @Override
  public long nextLong() {
    return 0;
  }

  @Override
  public long nextLong(long bound) {
    return 0;
  }

  @Override
  public int nextInt(int bound) {
    return extraTicks % bound;
  }
}
