package dev.swarmsim.simulator.machine.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class SimFileProperties {
  private static final int STEPS = 60;

  @Property(tries = 2_000, seed = "20260101")
  void undoLogFileEqualsATwoCopyModel(@ForAll long seed) {
    var random = new SplittableRandom(seed);
    var file = new SimFile();
    var plain = new TwoCopiesFile();

    for (int step = 0; step < STEPS; step++) {
      change(file, plain, random);

      assertArrayEquals(plain.content(), file.content(), "after step " + step);
      assertEquals(plain.content().length, file.length());
    }
  }

  private static void change(SimFile file, TwoCopiesFile plain, SplittableRandom random) {
    int length = file.length();
    switch (random.nextInt(12)) {
      case 0, 1, 2, 3 -> {
        // No gaps: the log writes none, and corruption in a gap is undefined.
        int offset = random.nextInt(length + 1);
        byte[] bytes = new byte[random.nextInt(9)];
        random.nextBytes(bytes);
        int zeros = random.nextBoolean() ? 0 : random.nextInt(9);
        file.write(offset, bytes, bytes.length, zeros);
        plain.write(offset, Arrays.copyOf(bytes, bytes.length + zeros));
      }
      case 4 -> {
        int cut = random.nextInt(length + 1);
        file.truncate(cut);
        plain.truncate(cut);
      }
      case 5, 6 -> {
        file.sync();
        plain.sync();
      }
      case 7 -> {
        file.failSync();
        plain.failSync();
      }
      case 8 -> {
        file.loseUnsynced();
        plain.loseUnsynced();
      }
      case 9 -> {
        file.keepUnsynced();
        plain.keepUnsynced();
      }
      case 10 -> {
        long crash = random.nextLong();
        file.tear(new SplittableRandom(crash));
        plain.tear(new SplittableRandom(crash));
      }
      default -> {
        if (length > 0) {
          int offset = random.nextInt(length);
          int bit = random.nextInt(8);
          file.flipBit(offset, bit);
          plain.flipBit(offset, bit);
        }
      }
    }
  }
}
