package dev.swarmsim.simulator.base.time;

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

  /**
   * SplitMix64 (Steele, Lea, Flood 2014), with all the draws that the simulator uses, so that a run
   * is the same with every JDK and in a browser.
   */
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

    @Override
    public long nextLong(long bound) {
      return nextLong(0, bound);
    }

    @Override
    public long nextLong(long origin, long bound) {
      return between(origin, bound, Long.SIZE);
    }

    @Override
    public int nextInt() {
      return (int) (nextLong() >> Integer.SIZE);
    }

    @Override
    public int nextInt(int bound) {
      return nextInt(0, bound);
    }

    @Override
    public int nextInt(int origin, int bound) {
      return (int) between(origin, bound, Integer.SIZE);
    }

    @Override
    public boolean nextBoolean() {
      return nextLong() < 0;
    }

    @Override
    public double nextDouble() {
      return (double) (nextLong() >>> 11) * 0x1p-53;
    }

    @Override
    public void nextBytes(byte[] bytes) {
      long draw = 0;
      for (int i = 0; i < bytes.length; i++) {
        draw = i % Long.BYTES == 0 ? nextLong() : draw >>> Byte.SIZE;
        bytes[i] = (byte) draw;
      }
    }

    /** Draws evenly from {@code [origin, bound)}, with the upper 32 or 64 bits of each number. */
    private long between(long origin, long bound, int bits) {
      if (origin >= bound) {
        throw new IllegalArgumentException(
            "the range from " + origin + " to " + bound + " is empty");
      }
      int unusedBits = Long.SIZE - bits;
      long count = bound - origin;
      if ((count & (count - 1)) == 0) {
        return origin + ((nextLong() >>> unusedBits) & (count - 1));
      }
      long max = Long.MAX_VALUE >>> unusedBits;
      boolean coversMostNumbers = count < 0 || count > max;
      while (true) {
        if (coversMostNumbers) {
          long draw = nextLong() >> unusedBits;
          if (draw >= origin && draw < bound) {
            return draw;
          }
        } else {
          long draw = nextLong() >>> (unusedBits + 1);
          long remainder = draw % count;
          // The last, incomplete block of numbers would favour small remainders.
          if (draw - remainder <= max - (count - 1)) {
            return origin + remainder;
          }
        }
      }
    }
  }
}
