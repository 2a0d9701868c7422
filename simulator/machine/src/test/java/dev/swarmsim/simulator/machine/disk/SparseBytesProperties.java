package dev.swarmsim.simulator.machine.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.Arrays;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class SparseBytesProperties {
  /** Five pages, so that ranges begin and end in different ones and some stay unwritten. */
  private static final int LENGTH = 5 * 4096;

  @Property(tries = 300, seed = "20260101")
  void readsEqualThoseOfAPlainArray(@ForAll long seed) {
    var random = new Random(seed);
    var sparse = new SparseBytes();
    byte[] plain = new byte[LENGTH];

    for (int step = 0; step < 30; step++) {
      int from = offset(random);
      int to = Math.min(LENGTH, from + offset(random) / 2);
      if (random.nextBoolean()) {
        byte[] bytes = new byte[to - from + 3];
        random.nextBytes(bytes);
        sparse.write(from, bytes, to - from);
        System.arraycopy(bytes, 0, plain, from, to - from);
      } else {
        sparse.clear(from, to);
        Arrays.fill(plain, from, to, (byte) 0);
      }

      int start = offset(random);
      assertArrayEquals(plain, sparse.read(0, LENGTH));
      assertArrayEquals(Arrays.copyOfRange(plain, start, LENGTH), sparse.read(start, LENGTH));
    }
  }

  /** Half of the offsets are at or next to the border of a page. */
  private static int offset(Random random) {
    return random.nextBoolean()
        ? random.nextInt(LENGTH)
        : 4096 * (1 + random.nextInt(4)) + random.nextInt(3) - 1;
  }
}
