package org.teavm.classlib.java.util;

import java.util.random.RandomGenerator;

/** SplitMix64 (Steele, Lea and Flood, 2014), with Stafford's mixers 13 and 4. */
public final class TSplittableRandom implements RandomGenerator {
  private static final long GOLDEN_GAMMA = 0x9e3779b97f4a7c15L;

  private long state;

  public TSplittableRandom(long seed) {
    state = seed;
  }

  @Override
  public long nextLong() {
    state += GOLDEN_GAMMA;
    long mixed = mix(mix(state, 30, 0xbf58476d1ce4e5b9L), 27, 0x94d049bb133111ebL);
    return mixed ^ (mixed >>> 31);
  }

  @Override
  public int nextInt() {
    state += GOLDEN_GAMMA;
    return (int) (mix(mix(state, 33, 0x62a9d9ed799705f5L), 28, 0xcb24d0a5c88c35b3L) >>> 32);
  }

  private static long mix(long value, int shift, long factor) {
    return (value ^ (value >>> shift)) * factor;
  }
}
