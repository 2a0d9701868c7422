package dev.swarmsim.simulator.time;

import java.util.random.RandomGenerator;

/**
 * Independent random streams from one seed. Each use of randomness, such as a node's election timer
 * or a link's delay, has its own stream, derived from (seed, purpose, names). Adding or removing
 * one use therefore does not shift the rest, which replay and shrinking rely on.
 */
public final class RandomStreams {
  private final long seed;
  private long salt;
  private long offsetNanos;

  /** Creates the streams of a seed. */
  public RandomStreams(long seed) {
    this.seed = seed;
  }

  /** Returns the seed all streams come from. */
  public long seed() {
    return seed;
  }

  /**
   * Reseeds all streams from now on, including those in use, to explore another continuation of a
   * run.
   *
   * @param otherSalt selects the continuation; 0 for the seed's own
   */
  public void reroll(long otherSalt) {
    salt = mix(otherSalt);
  }

  /**
   * Returns a generator at the start of a stream; equal arguments give equal streams.
   *
   * @param purpose what the stream is for, such as {@code election}
   * @param names its owner, such as the node
   */
  public RandomGenerator stream(String purpose, String... names) {
    long state = mix(seed ^ 0x9E3779B97F4A7C15L);
    state = absorb(state, purpose);
    for (String name : names) {
      state = absorb(state, name);
    }
    return new SplitMix(state);
  }

  /**
   * Lets a world draw as one does whose clock is ahead by some nanoseconds. Call it before the
   * boot.
   */
  public void shiftTime(long nanos) {
    offsetNanos = nanos;
  }

  /** Returns a virtual time as a name for a stream. */
  public String nameOf(long timeNanos) {
    return Long.toString(timeNanos + offsetNanos);
  }

  private static long absorb(long state, String text) {
    long next = mix(state + 0xD1B54A32D192ED03L);
    for (int i = 0; i < text.length(); i++) {
      next = mix(next ^ text.charAt(i));
    }
    return next;
  }

  private static long mix(long value) {
    long mixed = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }

  /** SplitMix64 (Steele, Lea, Flood 2014), implemented here so that no JDK update changes a run. */
  private final class SplitMix implements RandomGenerator {
    private long state;

    private SplitMix(long state) {
      this.state = state;
    }

    @Override
    public long nextLong() {
      state += 0x9E3779B97F4A7C15L;
      return mix(state ^ salt);
    }
  }
}
